//! The list of a ballot's entrants, and its export.

use super::addresses::confirmed_addresses;
use super::service::{ReviewService, page_len, parse_cursor};
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::spreadsheet::{Cell, csv_part, export_text, headers};
use crate::tokens::Caller;
use bytes::Bytes;
use futures::stream::{self, BoxStream, StreamExt};
use std::sync::Arc;
use std::time::Duration;
use vestibule_api::words;
use vestibule_engine::{
    BallotEntrant, ENTRANTS_PER_ANSWER_MAX, GetBallotEntrants, QueueId, ShowtimeId, TicketId, TicketNumber, TourId,
};
use vestibule_web::Language;

const PAGE_LEN_MAX: usize = ENTRANTS_PER_ANSWER_MAX as usize;
/// The name of the export in `export.ftl`.
const EXPORT: &str = "entrants";
/// A large export takes minutes, so it must outlast the election of a leader.
const EXPORT_RETRIES_MAX: usize = 5;
const EXPORT_RETRY_DELAY: Duration = Duration::from_secs(1);

/// One entry of a ballot.
pub(crate) struct Entrant {
    pub(crate) entry: BallotEntrant,
    pub(crate) reference: String,
    /// `None` if the account was closed.
    pub(crate) email: Option<String>,
}

pub(crate) struct EntrantPage {
    pub(crate) entrants: Vec<Entrant>,
    /// The cursor of the next page.
    pub(crate) next: Option<String>,
}

impl ReviewService {
    /// A ballot's entries in the order of their arrival, including withdrawn ones.
    pub(crate) async fn list_entrants(
        &self,
        caller: Caller,
        tour: TourId,
        round: ShowtimeId,
        cursor: Option<&str>,
        limit: usize,
    ) -> Result<EntrantPage, ServiceError> {
        let round = self.require_own_round(caller, tour, round).await?;
        let after = TicketNumber(parse_cursor(cursor)?.unwrap_or(0));
        let len = page_len(limit, PAGE_LEN_MAX);
        let entrants = self.read_entrants(round, after, len).await?;
        let next = continuation(&entrants, len).map(|last| last.0.to_string());
        Ok(EntrantPage { entrants, next })
    }

    /// All of a ballot's entries as CSV. The first page is read at once, so that most errors come before the response.
    pub(crate) async fn export_entrants(
        self: &Arc<Self>,
        caller: Caller,
        tour: TourId,
        round: ShowtimeId,
        language: Language,
    ) -> Result<BoxStream<'static, Result<Bytes, ServiceError>>, ServiceError> {
        let round = self.require_own_round(caller, tour, round).await?;
        let first = self.read_entrants(round, TicketNumber(0), PAGE_LEN_MAX).await?;
        let heads = headers(EXPORT, "reference email state place excluded", language);
        let start = to_csv(Some(&heads), &first, language)?;
        let service = Arc::clone(self);
        let rest = stream::try_unfold(continuation(&first, PAGE_LEN_MAX), move |after| {
            Arc::clone(&service).continue_export(round, after, language)
        });
        Ok(stream::iter([Ok(start)]).chain(rest).boxed())
    }

    /// The rows after this entry, and the entry after which the export goes on.
    async fn continue_export(
        self: Arc<Self>,
        round: QueueId,
        after: Option<TicketNumber>,
        language: Language,
    ) -> Result<Option<(Bytes, Option<TicketNumber>)>, ServiceError> {
        let Some(after) = after else { return Ok(None) };
        let mut retries = 0;
        let entrants = loop {
            match self.read_entrants(round, after, PAGE_LEN_MAX).await {
                Err(error) if error.is_server_error() && retries < EXPORT_RETRIES_MAX => retries += 1,
                read => break read?,
            }
            tokio::time::sleep(EXPORT_RETRY_DELAY).await;
        };
        Ok(Some((to_csv(None, &entrants, language)?, continuation(&entrants, PAGE_LEN_MAX))))
    }

    async fn require_own_round(
        &self,
        caller: Caller,
        tour: TourId,
        round: ShowtimeId,
    ) -> Result<QueueId, ServiceError> {
        self.require_own_tour(caller, tour).await?;
        if round.is_round() && round.tour() == Some(tour) { Ok(round.own_queue()) } else { Err(no_such_showtime()) }
    }

    async fn read_entrants(
        &self,
        round: QueueId,
        after: TicketNumber,
        len: usize,
    ) -> Result<Vec<Entrant>, ServiceError> {
        let query = GetBallotEntrants { round, after, limit: len as u32 };
        let entries = self.ctx.cluster.read(query).await?.ok_or_else(no_such_showtime)?;
        let accounts = entries.iter().map(|entry| entry.account).collect();
        let addresses = confirmed_addresses(&self.ctx, accounts).await?;
        let describe = |entry: BallotEntrant| Entrant {
            reference: TicketId { queue: round, number: entry.number }.reference().unwrap_or_default(),
            email: addresses.get(&entry.account).cloned(),
            entry,
        };
        Ok(entries.into_iter().map(describe).collect())
    }
}

/// The last entry of a full page, after which there may be more.
fn continuation(entrants: &[Entrant], len: usize) -> Option<TicketNumber> {
    if entrants.len() < len { None } else { entrants.last().map(|last| last.entry.number) }
}

fn to_csv(heads: Option<&[String]>, entrants: &[Entrant], language: Language) -> Result<Bytes, ServiceError> {
    let text = |key: &str| Cell::Text(export_text(EXPORT, key, language));
    let empty = || Cell::Text(String::new());
    let row = |Entrant { entry, reference, email }: &Entrant| {
        vec![
            Cell::Text(reference.clone()),
            Cell::Text(email.clone().unwrap_or_default()),
            text(&format!("state-{}", words::TicketState::from(entry.state))),
            entry.place.map_or_else(empty, |place| Cell::Number(place.cast_signed())),
            if entry.is_excluded { text("excluded-yes") } else { empty() },
        ]
    };
    let rows: Vec<_> = entrants.iter().map(row).collect();
    csv_part(heads, &rows, language).map(Bytes::from)
}
