//! Review, exclusion and support in tours.

mod signals;
