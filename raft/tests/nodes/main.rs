//! Integration tests with whole nodes in one process. They share one binary, since each binary is slow to build.

mod support;

mod backup;
mod cancelled_calls;
mod checkpoint_damage;
mod checkpoint_faults;
mod cluster;
mod feed;
mod forwarding;
mod full_disk;
mod identity;
mod lagging;
mod membership;
mod memory;
mod one_damaged_checkpoint;
mod quiescence;
mod rolled_back;
mod sessions;
mod sled_full;
mod slow_disk;
mod storage_suite;
mod torn_tail;
mod verify_data;
