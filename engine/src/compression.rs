//! Compresses what is seldom needed. Packed bytes never leave the memory of a node, so no other has to pack alike.

/// The fastest level that looks for the best match: higher ones save hardly more on rows.
const LEVEL: u8 = 2;

pub(crate) fn compress(bytes: &[u8]) -> Box<[u8]> {
    // A copy, since the allocator would leave a buffer that is cut short as large as it was.
    miniz_oxide::deflate::compress_to_vec(bytes, LEVEL).as_slice().into()
}

pub(crate) fn decompress(packed: &[u8]) -> Vec<u8> {
    miniz_oxide::inflate::decompress_to_vec(packed).expect("it was packed here")
}
