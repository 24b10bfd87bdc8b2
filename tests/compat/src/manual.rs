//! Calls of the exported macros, which `snapshot.py` can check by path only.

fn simulation() -> vestibule_sim::Simulation {
    vestibule_sim::simulation!()
}
