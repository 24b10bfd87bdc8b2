//! The demo's ticket types and its promo code.

use super::show_details::get_published;
use vestibule_client::bodies::pricing::{PromoCodeInput, TicketAudienceName, TicketTypeInput, TicketTypesInput};
use vestibule_client::{Client, EventId, MoneyBody, MoneyInput, ShowtimeId, Token, endpoints};

/// Takes 10 % off at every show that has seats left.
pub(crate) const PROMO_CODE: &str = "WELCOME10";

/// The name, the condition, the share of the full price in percent, and the audience.
const TYPES: [(&str, &str, i64, TicketAudienceName); 3] = [
    ("Concession", "Student or senior ID", 75, TicketAudienceName::Anybody),
    ("Child", "Under 14, with an adult", 50, TicketAudienceName::Anybody),
    ("Companion", "With a wheelchair user", 0, TicketAudienceName::Companion),
];

/// Adds the types and the code to every date of an event.
pub(crate) async fn add_pricing(client: &Client, token: &Token, event: &EventId) -> anyhow::Result<()> {
    let is_for_adults = client.call(&endpoints::GET_ABOUT, event).await?.age_min >= Some(18);
    for listed in client.call(&endpoints::GET_EVENT, event).await?.showtimes {
        add_to_showtime(client, token, &listed.showtime_id, is_for_adults).await?;
    }
    Ok(())
}

async fn add_to_showtime(
    client: &Client,
    token: &Token,
    showtime: &ShowtimeId,
    is_for_adults: bool,
) -> anyhow::Result<()> {
    let prices = get_published(client, showtime).await?.prices;
    let types = TYPES.map(|(name, condition, percent, audience)| {
        let whole_euros = |full: &MoneyBody| MoneyInput {
            amount: full.amount * percent / 10_000 * 100,
            currency: full.currency.clone(),
        };
        let prices = prices.iter().map(|(category, full)| (category.clone(), whole_euros(full)));
        TicketTypeInput {
            name: name.to_owned(),
            condition: condition.to_owned(),
            prices: prices.collect(),
            audience,
            ..TicketTypeInput::default()
        }
    });
    let items = types.into_iter().filter(|it| !is_for_adults || it.name != "Child").collect();
    let types = TicketTypesInput { version: 0, items };
    client.call(&endpoints::SET_TICKET_TYPES, showtime).json(&types).token(token).key(&client.new_key()).await?;
    let code = PromoCodeInput { code: PROMO_CODE.to_owned(), percent_off: Some(10), ..PromoCodeInput::default() };
    client.call(&endpoints::SAVE_PROMO_CODE, showtime).json(&code).token(token).key(&client.new_key()).await?;
    Ok(())
}
