//! Classifies `perf` samples into stages by thread and function name.

/// Stages identified by thread name alone.
const BY_THREAD: [(&str, &str); 3] =
    [("checkpointer", "checkpoints"), ("sled-", "checkpoints"), ("wal-", "writing the log")];

/// Kernel stages, identified by a function on the kernel stack.
const BY_CALL: [(&[&str], &str); 3] = [
    (&["page_fault"], "new memory"),
    (&["sock_sendmsg", "sock_write", "sock_recvmsg", "sock_read", "sys_sendto", "sys_recvfrom", "tcp_"], "sockets"),
    (&["futex", "epoll", "eventfd", "sched_yield"], "waking and waiting"),
];

/// Stages by running function. The first match wins, and inlined code is attributed to its caller.
const BY_FUNCTION: [(&[&str], &str); 13] = [
    (&["mi_", "malloc", "free", "__rust_", "memcpy", "memmove", "memset", "memcmp", "alloc::raw_vec"], "memory"),
    (&["aws_lc", "jsonwebtoken", "::tokens", "bn_", "BN_", "sqr8x", "mul4x", "mulx4x", "25519", "sha512"], "tokens"),
    (&["serde_json", "serde_path", "vestibule_api", "jiff", "core::fmt"], "JSON and text"),
    (&["vestibule_engine", "bincode", "sha2"], "the engine and its encoding"),
    (&["openraft"], "openraft"),
    (&["h2::", "tonic", "prost", "vestibule_proto"], "gRPC"),
    (&["vestibule_gateway", "prometheus", "lru::", "tracing", "sharded_slab"], "our own code"),
    (&["axum", "tower", "matchit"], "routing and layers"),
    (&["hyper", "httparse", "http::", "http_body"], "HTTP"),
    (&["vestibule"], "our own code"),
    (&["clock_gettime", "Timespec", "tokio::time", "runtime::time"], "clocks and timers"),
    (&["tokio", "mio::", "futures", "parking_lot"], "tasks and channels"),
    (&["bytes::"], "memory"),
];

/// One function on a stack.
pub(super) struct Frame<'a> {
    pub(super) function: &'a str,
    pub(super) is_in_kernel: bool,
}

/// Classifies a sample. `stack` begins with the running function.
pub(super) fn stage_of(thread: &str, stack: &[Frame<'_>]) -> &'static str {
    if let Some((_, stage)) = BY_THREAD.iter().find(|(name, _)| thread.starts_with(name)) {
        return stage;
    }
    let find = |rules: &[(&[&str], &'static str)], frame: &Frame<'_>| {
        rules.iter().find(|(parts, _)| parts.iter().any(|part| frame.function.contains(part))).map(|(_, stage)| *stage)
    };
    match stack.first() {
        Some(running) if running.is_in_kernel => {
            let mut called = stack.iter().filter(|frame| frame.is_in_kernel).rev();
            called.find_map(|frame| find(&BY_CALL, frame)).unwrap_or("the kernel, otherwise")
        }
        running => running.and_then(|frame| find(&BY_FUNCTION, frame)).unwrap_or("other"),
    }
}
