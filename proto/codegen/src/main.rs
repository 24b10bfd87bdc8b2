//! Compiles the `.proto` files: the cluster's protocols into the directory named by the first argument, and the
//! partners' API into the second. It uses protox, so it needs no `protoc`.

use protox::prost::Message;
use std::error::Error;
use std::path::{Path, PathBuf};

const SOURCES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../proto");

fn main() -> Result<(), Box<dyn Error>> {
    let directories: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    let [cluster, api] = &directories[..] else {
        return Err("usage: vestibule-proto-codegen CLUSTER_DIRECTORY API_DIRECTORY".into());
    };
    generate_cluster(cluster)?;
    generate_api(api)
}

fn generate_cluster(out_dir: &Path) -> Result<(), Box<dyn Error>> {
    let names = [
        "vestibule/v1/consensus.proto",
        "vestibule/v1/access.proto",
        "vestibule/v1/operations.proto",
        "vestibule/v1/log.proto",
    ];
    let files = protox::compile(names, [SOURCES])?;
    std::fs::create_dir_all(out_dir)?;
    Ok(tonic_prost_build::configure().bytes(".").out_dir(out_dir).compile_fds(files)?)
}

/// Writes the server, and the descriptor set for reflection, which includes the comments.
fn generate_api(out_dir: &Path) -> Result<(), Box<dyn Error>> {
    let files = protox::compile(["vestibule/api/v1/ticketing.proto"], [SOURCES])?;
    std::fs::create_dir_all(out_dir)?;
    std::fs::write(out_dir.join("descriptors.binpb"), files.encode_to_vec())?;
    Ok(tonic_prost_build::configure().build_client(false).btree_map(".").out_dir(out_dir).compile_fds(files)?)
}
