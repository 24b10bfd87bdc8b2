//! The demo's ticket types and its promo code.

use vestibule_client::{
    Client, EventId, Money, PromoCodeSettings, ShowtimeId, TicketAudience, TicketTypeSettings, Token,
};

/// Takes 10 % off at every show that has seats left.
pub(crate) const PROMO_CODE: &str = "WELCOME10";

/// The name, the condition, the share of the full price in percent, and the audience.
const TYPES: [(&str, &str, i64, TicketAudience); 3] = [
    ("Concession", "Student or senior ID", 75, TicketAudience::Anybody),
    ("Child", "Under 14, with an adult", 50, TicketAudience::Anybody),
    ("Companion", "With a wheelchair user", 0, TicketAudience::Companion),
];

/// Adds the types and the code to every date of an event.
pub(crate) async fn add_pricing(client: &Client, token: &Token, event: &EventId) -> anyhow::Result<()> {
    let is_for_adults = client.about(event).await?.age_min >= Some(18);
    for listed in client.event_details(event).await?.showtimes {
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
    let prices = client.showtime_details(showtime).await?.prices;
    let types = TYPES.map(|(name, condition, percent, audience)| {
        let whole_euros = |full: &Money| Money { amount: full.amount * percent / 10_000 * 100, ..full.clone() };
        let prices = prices.iter().map(|(category, full)| (category.clone(), whole_euros(full)));
        let mut settings = TicketTypeSettings::new(name, prices.collect());
        settings.condition = condition.to_owned();
        settings.audience = audience;
        settings
    });
    let types: Vec<_> = types.into_iter().filter(|it| !is_for_adults || it.name != "Child").collect();
    client.set_ticket_types(token, showtime, 0, &types, &client.new_key()).await?;
    let mut code = PromoCodeSettings::new(PROMO_CODE);
    code.percent_off = Some(10);
    client.save_promo_code(token, showtime, &code, &client.new_key()).await?;
    Ok(())
}
