//! Compiles the `.proto` files into the directory named by the first argument. It uses protox, so it needs no `protoc`.

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let out_dir = std::env::args_os().nth(1).ok_or("usage: vestibule-proto-codegen DIRECTORY")?;
    let sources = concat!(env!("CARGO_MANIFEST_DIR"), "/../proto");
    let names = ["vestibule/v1/consensus.proto", "vestibule/v1/access.proto", "vestibule/v1/operations.proto"];
    let files = protox::compile(names, [sources])?;
    std::fs::create_dir_all(&out_dir)?;
    tonic_prost_build::configure().bytes(".").out_dir(out_dir).compile_fds(files)?;
    Ok(())
}
