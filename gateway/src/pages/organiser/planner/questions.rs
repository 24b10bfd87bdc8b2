//! Questions about an uploaded seating file. Nothing is stored until they are answered, so the file is round-tripped in
//! a form field.

use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::Compression;
use flate2::read::{DeflateDecoder, DeflateEncoder};
use std::io::Read;
use vestibule_engine::plan::{Answer, Answers, PLAN_LEN_MAX, Question};
use vestibule_web::views::SeatQuestion;

/// Maximum number of seat rows listed for a question.
const ROWS_MAX: usize = 300;

/// Compresses and Base64-encodes a file for a form field.
pub(super) fn encode_file(file: &[u8]) -> Result<String, Problem> {
    let mut compressed = Vec::new();
    DeflateEncoder::new(file, Compression::fast()).read_to_end(&mut compressed).map_err(Problem::internal)?;
    Ok(URL_SAFE_NO_PAD.encode(compressed))
}

/// Decodes and decompresses a file from a form field.
pub(super) fn decode_file(text: &str) -> Result<Vec<u8>, Problem> {
    let damaged = || Problem::malformed("the file in the form is damaged: choose it again").with("field", "carried");
    let compressed = URL_SAFE_NO_PAD.decode(text).map_err(|_| damaged())?;
    let mut file = Vec::new();
    let len = DeflateDecoder::new(&compressed[..]).take(PLAN_LEN_MAX as u64 + 1).read_to_end(&mut file);
    len.is_ok_and(|len| len <= PLAN_LEN_MAX).then_some(file).ok_or_else(damaged)
}

pub(super) fn parse_answers(form: &Form) -> Answers {
    form.fields_with_prefix("answer-")
        .filter_map(|(number, name)| Some((number.parse().ok()?, Answer::named(name)?)))
        .collect()
}

pub(super) fn view(question: Question) -> SeatQuestion {
    let Question { source, text, count, mut seats, answer, .. } = question;
    let more = seats.len().saturating_sub(ROWS_MAX) as u64;
    seats.truncate(ROWS_MAX);
    SeatQuestion { source, text, count: count as u64, seats, more, answer: answer.as_str().to_owned() }
}
