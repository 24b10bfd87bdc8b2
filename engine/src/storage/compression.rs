//! In-memory compression of cold state. Compressed bytes never leave the node, so they need not match across replicas.

/// The DEFLATE compression level. Level 2 is the fastest that searches for the best match, and higher levels barely
/// improve the compression ratio of stored rows.
const LEVEL: u8 = 2;

pub(crate) fn compress(bytes: &[u8]) -> Box<[u8]> {
    // Copy the result, because the allocator would not release the spare capacity of a shrunk buffer.
    miniz_oxide::deflate::compress_to_vec(bytes, LEVEL).as_slice().into()
}

pub(crate) fn decompress(compressed: &[u8]) -> Vec<u8> {
    miniz_oxide::inflate::decompress_to_vec(compressed).expect("this process compressed the data")
}
