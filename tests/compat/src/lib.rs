//! Compiles only while every Rust item that a release exported can still be used. Nothing here ever runs.
//!
//! `README.md` in this package says what to do when it stops compiling, and how to add a release.

// The snapshots use deprecated names on purpose, and only their errors matter.
#![allow(warnings, clippy::all, clippy::restriction)]

mod manual;
#[rustfmt::skip]
mod release_4620d53;
#[rustfmt::skip]
mod release_273088d;
#[rustfmt::skip]
mod release_bab4449;
#[rustfmt::skip]
mod release_ccc2cee;
#[rustfmt::skip]
mod release_e017737;

/// Compiles only if the argument refers to a `T`. The raw pointer prevents deref coercion.
fn is<T: ?Sized>(_: *const T) {}

/// Compiles only if `A` and `B` are the same type.
fn same<A: Same<B> + ?Sized, B: ?Sized>() {}

trait Same<T: ?Sized> {}

impl<T: ?Sized> Same<T> for T {}
