//! The properties of an island that has only its content.

use std::rc::Rc;
use yew::prelude::*;

/// They never change, so comparing pointers is enough.
#[derive(Properties)]
pub struct IslandProps<Data> {
    /// The content.
    pub data: Rc<Data>,
}

impl<Data> PartialEq for IslandProps<Data> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.data, &other.data)
    }
}
