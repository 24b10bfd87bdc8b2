//! Numbers and texts as Kafka and AMQP write them: the most significant byte first, and a length before each text.

use crate::client::Failure;

/// What is left of an answer. Reading past its end is an error, whatever the lengths in it claim.
pub(crate) struct Reader<'a>(pub(crate) &'a [u8]);

/// A request under construction. The settings and messages are checked, so every text fits its length.
#[derive(Default)]
pub(crate) struct Writer(pub(crate) Vec<u8>);

impl<'a> Reader<'a> {
    pub(crate) fn take(&mut self, len: usize) -> Result<&'a [u8], Failure> {
        self.0.split_off(..len).ok_or_else(Failure::rubbish)
    }

    pub(crate) fn u16(&mut self) -> Result<u16, Failure> {
        self.array().map(u16::from_be_bytes)
    }

    pub(crate) fn u32(&mut self) -> Result<u32, Failure> {
        self.array().map(u32::from_be_bytes)
    }

    pub(crate) fn u64(&mut self) -> Result<u64, Failure> {
        self.array().map(u64::from_be_bytes)
    }

    /// A text after a length of one byte.
    pub(crate) fn text8(&mut self) -> Result<String, Failure> {
        let [len] = self.array()?;
        Ok(String::from_utf8_lossy(self.take(len.into())?).into_owned())
    }

    /// A text after a length of two bytes. Kafka's null, the length -1, reads as empty.
    pub(crate) fn text16(&mut self) -> Result<String, Failure> {
        let len = usize::try_from(self.array().map(i16::from_be_bytes)?).unwrap_or(0);
        Ok(String::from_utf8_lossy(self.take(len)?).into_owned())
    }

    fn array<const LEN: usize>(&mut self) -> Result<[u8; LEN], Failure> {
        self.take(LEN)?.try_into().map_err(|_| Failure::rubbish())
    }
}

impl Writer {
    pub(crate) fn raw(mut self, bytes: impl AsRef<[u8]>) -> Self {
        self.0.extend_from_slice(bytes.as_ref());
        self
    }

    pub(crate) fn u8(self, number: u8) -> Self {
        self.raw([number])
    }

    pub(crate) fn u16(self, number: u16) -> Self {
        self.raw(number.to_be_bytes())
    }

    pub(crate) fn u32(self, number: u32) -> Self {
        self.raw(number.to_be_bytes())
    }

    pub(crate) fn u64(self, number: u64) -> Self {
        self.raw(number.to_be_bytes())
    }

    /// A text after a length of one byte.
    pub(crate) fn text8(self, text: &str) -> Self {
        self.u8(text.len() as u8).raw(text)
    }

    /// A text after a length of two bytes.
    pub(crate) fn text16(self, text: &str) -> Self {
        self.u16(text.len() as u16).raw(text)
    }

    /// Bytes after a length of four bytes.
    pub(crate) fn bytes32(self, bytes: impl AsRef<[u8]>) -> Self {
        self.u32(bytes.as_ref().len() as u32).raw(bytes)
    }
}

impl AsRef<[u8]> for Writer {
    fn as_ref(&self) -> &[u8] {
        &self.0
    }
}
