//! Vestibule's benchmarks. Each run also measures a baseline, so that ratios can be compared across machines.
//!
//! Run one with `cargo bench -p vestibule-benches --bench NAME`.
//!
//! - `engine_speed`, `engine_footprint`: the state machine on one core, and what ten million waiting buyers cost.
//! - `engine_longest`: how long the longest single commands take.
//! - `wal`: a durable append, compared with the bare `fdatasync` of the same disk.
//! - `cluster`: builds the binary and runs three nodes. Measures durable holds, failover time, idle CPU and disk use.
//!   With gateways, it adds a CPU profile, a comparison with other databases, a sale opening, a full sale and scaling
//!   out. `docs/performance.md` has the results.
