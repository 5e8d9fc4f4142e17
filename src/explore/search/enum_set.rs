//! A set of an enum's values, in one machine word.

use std::{
    marker::PhantomData,
    ops::{BitAnd, BitOr, BitOrAssign, Sub, SubAssign},
};

/// An enum with at most 32 values.
pub trait Member: Copy {
    /// Every value, in the order in which a set lists them.
    fn all() -> impl Iterator<Item = Self>;

    /// A number below 32 that no other value has.
    fn index(self) -> u32;
}

/// A set with the usual operators: `|` is the union, `&` the intersection, and `-` the difference. The right side of
/// each can be a single value.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct EnumSet<T> {
    bits: u32,
    members: PhantomData<T>,
}

impl<T: Member> EnumSet<T> {
    /// The set without members.
    pub const EMPTY: Self = Self::from_bits(0);

    const fn from_bits(bits: u32) -> Self {
        Self { bits, members: PhantomData }
    }

    /// The set of all values.
    #[must_use]
    pub fn all() -> Self {
        T::all().collect()
    }

    /// Whether the set has no members.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.bits == 0
    }

    /// Whether the value is a member.
    #[must_use]
    pub fn contains(self, member: T) -> bool {
        self.intersects(member.into())
    }

    /// Whether the two sets have a member in common.
    #[must_use]
    pub fn intersects(self, other: Self) -> bool {
        self.bits & other.bits != 0
    }

    /// The members, in the order of [`Member::all`].
    pub fn iter(self) -> impl Iterator<Item = T> {
        T::all().filter(move |member| self.contains(*member))
    }
}

impl<T: Member> Default for EnumSet<T> {
    fn default() -> Self {
        Self::EMPTY
    }
}

impl<T: Member> From<T> for EnumSet<T> {
    fn from(member: T) -> Self {
        Self::from_bits(1 << member.index())
    }
}

impl<T: Member> FromIterator<T> for EnumSet<T> {
    fn from_iter<I: IntoIterator<Item = T>>(members: I) -> Self {
        members.into_iter().fold(Self::EMPTY, BitOr::bitor)
    }
}

impl<T: Member, Other: Into<Self>> BitOr<Other> for EnumSet<T> {
    type Output = Self;

    fn bitor(self, other: Other) -> Self {
        Self::from_bits(self.bits | other.into().bits)
    }
}

impl<T: Member, Other: Into<Self>> BitAnd<Other> for EnumSet<T> {
    type Output = Self;

    fn bitand(self, other: Other) -> Self {
        Self::from_bits(self.bits & other.into().bits)
    }
}

impl<T: Member, Other: Into<Self>> Sub<Other> for EnumSet<T> {
    type Output = Self;

    fn sub(self, other: Other) -> Self {
        Self::from_bits(self.bits & !other.into().bits)
    }
}

impl<T: Member, Other: Into<Self>> BitOrAssign<Other> for EnumSet<T> {
    fn bitor_assign(&mut self, other: Other) {
        *self = *self | other;
    }
}

impl<T: Member, Other: Into<Self>> SubAssign<Other> for EnumSet<T> {
    fn sub_assign(&mut self, other: Other) {
        *self = *self - other;
    }
}
