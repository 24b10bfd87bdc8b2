//! Names from earlier releases, kept so that existing programs still compile.

pub(crate) mod root {
    pub use crate::Observation as Look;
}

pub(crate) mod checkers {
    pub use crate::checkers::{NodeObservation as NodeLook, Observation as Look};
}

pub(crate) mod player {
    pub use crate::player::CommandResult as Told;
}

pub(crate) mod scan {
    pub use crate::scan::{verify_after_power_cut as look_after_cut, verify_storage as look_through};
}

pub(crate) mod visits {
    pub use crate::visits::HttpAction as Deed;
}

pub(crate) mod workload {
    pub use crate::workload::SaleCatalogue as House;
}

impl crate::disk::SimDisk {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `clear_faults`")]
    pub fn mend(&self) {
        self.clear_faults()
    }
}

impl crate::faults::Faults {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `heal_due`")]
    pub fn mend(&mut self, plant: &mut crate::plant::Plant) {
        self.heal_due(plant)
    }
}

impl crate::Site {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `catalogue`")]
    pub async fn house(&self) -> std::sync::Arc<crate::workload::SaleCatalogue> {
        self.catalogue().await
    }
}

impl crate::plant::Plant {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `heal_all`")]
    pub fn mend_all(&mut self) {
        self.heal_all()
    }
}

impl crate::store::SimStore {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `clear_faults`")]
    pub fn mend(&self) {
        self.clear_faults()
    }
}

impl crate::workload::Shop {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `catalogue`")]
    pub fn house(&self) -> Option<std::sync::Arc<crate::workload::SaleCatalogue>> {
        self.catalogue()
    }
}

impl crate::host::Machine {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `judge_verification`")]
    pub fn judge_look(&self, found: Result<(), String>) -> Result<(), String> {
        self.judge_verification(found)
    }
}
