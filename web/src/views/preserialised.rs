//! A view that many pages share.

use minijinja::{Value, value::Serde};
use serde::{Serialize, Serializer};
use std::{ops::Deref, sync::Arc};

/// A part of many visitors' pages, which is serialised only once. Its clones are cheap to make and to compare.
#[derive(Debug, Clone)]
pub struct Preserialised<T> {
    view: Arc<T>,
    value: Value,
}

impl<T: Serialize> Preserialised<T> {
    pub fn new(view: T) -> Self {
        let value = Serde(&view).into();
        Self { view: Arc::new(view), value }
    }
}

impl<T> Deref for Preserialised<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.view
    }
}

impl<T: Eq> PartialEq for Preserialised<T> {
    fn eq(&self, other: &Self) -> bool {
        self.view == other.view
    }
}

impl<T> Serialize for Preserialised<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.value.serialize(serializer)
    }
}
