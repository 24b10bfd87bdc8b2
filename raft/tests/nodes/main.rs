//! Whole nodes in one process. One program, since each takes long to build.

mod support;

mod backup;
mod checkpoint_damage;
mod checkpoint_faults;
mod cluster;
mod cut_off;
mod cut_tail;
mod feed;
mod full_disk;
mod given_up;
mod identity;
mod lagging;
mod membership;
mod memory;
mod one_damaged_checkpoint;
mod rest;
mod rolled_back;
mod sled_full;
mod slow_disk;
mod storage_suite;
mod verify_data;
