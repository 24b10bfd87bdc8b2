//! The token in the link of a transferred pass: the transfer's number and time, followed by 128 bits of an HMAC over
//! both and the order. The time is included because numbers can repeat after a backup is restored.

use super::LinkKey;
use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::hmac;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use vestibule_api::pass_id::PassId;
use vestibule_engine::{LineId, OrderId, PassTransfer, Timestamp};

const MAC_LEN: usize = 16;

/// The verified content of a recipient's token.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TransferToken {
    number: u32,
    sent_at: Timestamp,
}

impl TransferToken {
    /// Whether the token was issued for this transfer of its order.
    pub fn is_for(self, transfer: &PassTransfer) -> bool {
        (self.number, self.sent_at) == (transfer.number, transfer.sent_at)
    }
}

/// The path of the page that shows a transferred pass to its recipient.
pub fn received_pass_path(order: OrderId, line_id: LineId, token: &str) -> String {
    format!("/passes/{}/{token}", PassId::new(order, line_id))
}

impl LinkKey {
    /// The token that identifies the recipient of a transfer.
    pub fn transfer_token(&self, order: OrderId, transfer: &PassTransfer) -> String {
        self.sign_transfer(order, TransferToken { number: transfer.number, sent_at: transfer.sent_at })
    }

    /// Verifies a recipient's token for this order.
    pub fn read_transfer_token(&self, order: OrderId, text: &str) -> Option<TransferToken> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(text).ok()?;
        let (number, rest) = bytes.split_first_chunk()?;
        let sent_at = Timestamp(u64::from_be_bytes(*rest.first_chunk()?));
        let token = TransferToken { number: u32::from_be_bytes(*number), sent_at };
        verify_slices_are_equal(self.sign_transfer(order, token).as_bytes(), text.as_bytes()).ok().map(|()| token)
    }

    fn sign_transfer(&self, order: OrderId, TransferToken { number, sent_at }: TransferToken) -> String {
        let mut bytes = [&number.to_be_bytes()[..], &sent_at.0.to_be_bytes()].concat();
        let mac = hmac::sign(&self.0, &[&b"pass transfer"[..], &order.0.to_be_bytes(), &bytes].concat());
        bytes.extend(mac.as_ref().iter().take(MAC_LEN));
        BASE64_URL_SAFE_NO_PAD.encode(bytes)
    }
}
