//! The secret of a draw.

use crate::services::context::Context;

/// Generates a draw's secret, which must stay hidden from buyers until the queue opens.
pub(super) fn generate_draw_secret(ctx: &Context) -> [u8; 32] {
    let mut secret = [0; 32];
    secret[..16].copy_from_slice(&ctx.ids.draw().to_be_bytes());
    secret[16..].copy_from_slice(&ctx.ids.draw().to_be_bytes());
    secret
}
