//! Fuzzes the seating plan import: any input is either rejected or yields a valid seat map.

#![no_main]

use libfuzzer_sys::fuzz_target;
use vestibule_engine::plan;

fuzz_target!(|data: &[u8]| {
    if let Ok(map) = plan::import(data) {
        map.check().expect("an imported map keeps every rule");
    }
});
