//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod root {
    pub use crate::{Deliverer as Courier, DeliveryOptions as Manner, EmailTransport as Outlet};
}
