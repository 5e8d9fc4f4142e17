//! Converts the core's data to plain JavaScript objects, with names instead of ids, and UTF-16
//! offsets instead of byte offsets.
//!
//! The core serialises itself; this wraps the serialiser and changes a few leaves on the way. What
//! the core adds later works without any change here.

use crate::{
    error::{Outcome, not_serialised},
    plain::PLAIN,
    utf16::Offsets,
};
use fencelab::ids::{Cast, ClientId, KeyId, LockId, RowId, StoreId, TaskId, ValueId};
use serde::ser::{
    Serialize, SerializeMap, SerializeSeq, SerializeStruct, SerializeStructVariant, SerializeTuple,
    SerializeTupleStruct, SerializeTupleVariant, Serializer,
};
use std::{cell::RefCell, collections::HashMap};
use wasm_bindgen::JsValue;

/// The names and offsets needed to convert the data of one timeline.
#[derive(Clone, Copy)]
pub struct Naming<'a> {
    /// The names of the ids.
    pub cast: &'a Cast,
    /// The offsets of the text.
    pub offsets: &'a Offsets,
}

impl Naming<'_> {
    /// Converts a value for JavaScript.
    pub fn shape(self, value: &impl Serialize) -> Outcome {
        let context = Context { naming: self, strings: RefCell::default() };
        let shaped = Shaped { value, context: &context, meaning: Meaning::Itself };
        shaped.serialize(&PLAIN).map_err(|error| not_serialised(&error))
    }

    fn name(&self, meaning: Meaning, id: u32) -> Option<&str> {
        let name = match meaning {
            Meaning::Client => self.cast.client(ClientId(id)),
            Meaning::Lock => self.cast.lock(LockId(id)),
            Meaning::Store => self.cast.store(StoreId(id)),
            Meaning::Row => self.cast.row(RowId(id)),
            Meaning::Value => self.cast.text(ValueId(id)),
            Meaning::Key => self.cast.key(KeyId(id)),
            Meaning::Task => self.cast.task(TaskId(id)),
            Meaning::Itself | Meaning::Offset => return None,
        };
        Some(name.raw())
    }
}

/// What a 32-bit number stands for.
#[derive(Clone, Copy)]
enum Meaning {
    Itself,
    Offset,
    Client,
    Lock,
    Store,
    Row,
    Value,
    Key,
    Task,
}

impl Meaning {
    /// Found by the name of the core's type.
    fn of(type_name: &str) -> Self {
        match type_name {
            "Span" => Self::Offset,
            "ClientId" => Self::Client,
            "LockId" => Self::Lock,
            "StoreId" => Self::Store,
            "RowId" => Self::Row,
            "ValueId" => Self::Value,
            "KeyId" => Self::Key,
            "TaskId" => Self::Task,
            _ => Self::Itself,
        }
    }
}

/// What all parts of one conversion share.
struct Context<'a> {
    naming: Naming<'a>,
    /// JavaScript's copy of each string so far. Names, kinds and many sentences repeat, and finding one here is
    /// several times quicker than decoding it again.
    strings: RefCell<HashMap<String, JsValue>>,
}

impl Context<'_> {
    fn string(&self, text: &str) -> JsValue {
        let mut strings = self.strings.borrow_mut();
        if let Some(known) = strings.get(text) {
            return known.clone();
        }
        let string = JsValue::from_str(text);
        strings.insert(text.to_owned(), string.clone());
        string
    }
}

/// A value that is converted while it is serialised.
struct Shaped<'a, T: ?Sized> {
    value: &'a T,
    context: &'a Context<'a>,
    meaning: Meaning,
}

impl<T: ?Sized + Serialize> Serialize for Shaped<'_, T> {
    fn serialize<S: Serializer>(&self, inner: S) -> Result<S::Ok, S::Error> {
        self.value.serialize(Shaping { inner, context: self.context, meaning: self.meaning })
    }
}

/// A serialiser, or a part of one, that converts what passes through it.
struct Shaping<'a, S> {
    inner: S,
    context: &'a Context<'a>,
    meaning: Meaning,
}

impl<'a, S> Shaping<'a, S> {
    fn wrap<P>(self, type_name: &str, part: impl FnOnce(S) -> P) -> Shaping<'a, P> {
        let meaning = Meaning::of(type_name);
        Shaping { inner: part(self.inner), context: self.context, meaning }
    }

    fn shaped<'v, T: ?Sized>(&self, value: &'v T) -> Shaped<'v, T>
    where
        'a: 'v,
    {
        Shaped { value, context: self.context, meaning: self.meaning }
    }
}

/// Passes plain values through unchanged.
macro_rules! pass {
    ($($method:ident($type:ty);)*) => {
        $(fn $method(self, value: $type) -> Result<S::Ok, S::Error> {
            self.inner.$method(value)
        })*
    };
}

/// Starts a list, map or struct. Its elements are converted in the same way.
macro_rules! open {
    ($($method:ident($($arg:ident: $type:ty),*) -> $part:ident, named $name:expr;)*) => {
        type SerializeSeq = Shaping<'a, S::SerializeSeq>;
        type SerializeTuple = Shaping<'a, S::SerializeTuple>;
        type SerializeTupleStruct = Shaping<'a, S::SerializeTupleStruct>;
        type SerializeTupleVariant = Shaping<'a, S::SerializeTupleVariant>;
        type SerializeMap = Shaping<'a, S::SerializeMap>;
        type SerializeStruct = Shaping<'a, S::SerializeStruct>;
        type SerializeStructVariant = Shaping<'a, S::SerializeStructVariant>;

        $(fn $method(self, $($arg: $type),*) -> Result<Self::$part, S::Error> {
            let opened = self.wrap($name, |inner| inner.$method($($arg),*));
            Ok(Shaping { inner: opened.inner?, context: opened.context, meaning: opened.meaning })
        })*
    };
}

type Name = &'static str;

impl<'a, S: Serializer> Serializer for Shaping<'a, S> {
    type Ok = S::Ok;
    type Error = S::Error;

    pass! {
        serialize_bool(bool);
        serialize_i8(i8);
        serialize_i16(i16);
        serialize_i32(i32);
        serialize_i64(i64);
        serialize_u8(u8);
        serialize_u16(u16);
        serialize_u64(u64);
        serialize_f32(f32);
        serialize_f64(f64);
        serialize_char(char);
        serialize_bytes(&[u8]);
        serialize_unit_struct(Name);
    }

    fn serialize_str(self, text: &str) -> Result<S::Ok, S::Error> {
        serde_wasm_bindgen::preserve::serialize(&self.context.string(text), self.inner)
    }

    fn serialize_u32(self, number: u32) -> Result<S::Ok, S::Error> {
        match self.context.naming.name(self.meaning, number) {
            Some(name) => self.serialize_str(name),
            None if matches!(self.meaning, Meaning::Offset) => {
                self.inner.serialize_u32(self.context.naming.offsets.utf16(number))
            }
            None => self.inner.serialize_u32(number),
        }
    }

    fn serialize_none(self) -> Result<S::Ok, S::Error> {
        self.inner.serialize_none()
    }

    fn serialize_unit(self) -> Result<S::Ok, S::Error> {
        self.inner.serialize_unit()
    }

    fn serialize_some<T: ?Sized + Serialize>(self, value: &T) -> Result<S::Ok, S::Error> {
        let value = self.shaped(value);
        self.inner.serialize_some(&value)
    }

    fn serialize_newtype_struct<T: ?Sized + Serialize>(
        self,
        name: Name,
        value: &T,
    ) -> Result<S::Ok, S::Error> {
        let value = Shaped { value, context: self.context, meaning: Meaning::of(name) };
        self.inner.serialize_newtype_struct(name, &value)
    }

    fn serialize_unit_variant(
        self,
        name: Name,
        index: u32,
        variant: Name,
    ) -> Result<S::Ok, S::Error> {
        self.inner.serialize_unit_variant(name, index, variant)
    }

    fn serialize_newtype_variant<T: ?Sized + Serialize>(
        self,
        name: Name,
        index: u32,
        variant: Name,
        value: &T,
    ) -> Result<S::Ok, S::Error> {
        let value = self.shaped(value);
        self.inner.serialize_newtype_variant(name, index, variant, &value)
    }

    open! {
        serialize_seq(len: Option<usize>) -> SerializeSeq, named "";
        serialize_tuple(len: usize) -> SerializeTuple, named "";
        serialize_tuple_struct(name: Name, len: usize) -> SerializeTupleStruct, named "";
        serialize_tuple_variant(name: Name, index: u32, variant: Name, len: usize)
            -> SerializeTupleVariant, named "";
        serialize_map(len: Option<usize>) -> SerializeMap, named "";
        serialize_struct(name: Name, len: usize) -> SerializeStruct, named name;
        serialize_struct_variant(name: Name, index: u32, variant: Name, len: usize)
            -> SerializeStructVariant, named "";
    }
}

/// Converts the elements of a list, map or struct.
macro_rules! elements {
    ($($part:ident: $method:ident($($key:ident: $type:ty)?);)*) => {
        $(impl<S: $part> $part for Shaping<'_, S> {
            type Ok = S::Ok;
            type Error = S::Error;

            fn $method<T: ?Sized + Serialize>(
                &mut self,
                $($key: $type,)?
                value: &T,
            ) -> Result<(), S::Error> {
                let value = self.shaped(value);
                self.inner.$method($($key,)? &value)
            }

            fn end(self) -> Result<S::Ok, S::Error> {
                self.inner.end()
            }
        })*
    };
}

elements! {
    SerializeSeq: serialize_element();
    SerializeTuple: serialize_element();
    SerializeTupleStruct: serialize_field();
    SerializeTupleVariant: serialize_field();
    SerializeStruct: serialize_field(key: Name);
    SerializeStructVariant: serialize_field(key: Name);
}

impl<S: SerializeMap> SerializeMap for Shaping<'_, S> {
    type Ok = S::Ok;
    type Error = S::Error;

    fn serialize_key<T: ?Sized + Serialize>(&mut self, key: &T) -> Result<(), S::Error> {
        let key = Shaped { value: key, context: self.context, meaning: Meaning::Itself };
        self.inner.serialize_key(&key)
    }

    fn serialize_value<T: ?Sized + Serialize>(&mut self, value: &T) -> Result<(), S::Error> {
        let value = self.shaped(value);
        self.inner.serialize_value(&value)
    }

    fn end(self) -> Result<S::Ok, S::Error> {
        self.inner.end()
    }
}
