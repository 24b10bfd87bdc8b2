//! Adds realistic details to the demo's shows: a picture, a running time, an address, a contact, tax terms, and a bank
//! account for transfers.

use super::pricing::add_pricing;
use super::runs::{create_festival, create_run};
use super::show_details::{describe_show, enable_transfers, has_details};
use vestibule_client::{Client, EventSearch, SellerChange, TaxTerms, Token};

/// The seller's colour.
pub(crate) const BRAND_COLOUR: &str = "#5b3df5";

/// Adds the seller's details, and those of the shows that exist by now.
pub(crate) async fn add_details(client: &Client, token: &Token) -> anyhow::Result<()> {
    let mut seller = SellerChange::default();
    seller.email = Some("tickets@example.org".to_owned());
    seller.account_holder = Some("Demo House".to_owned());
    // The IBAN that examples use.
    seller.iban = Some("DE89370400440532013000".to_owned());
    seller.consent_text = Some("Email me about future events. I can unsubscribe at any time.".to_owned());
    seller.consent_text_de =
        Some("Ich möchte E-Mails zu künftigen Veranstaltungen erhalten und kann mich jederzeit abmelden.".to_owned());
    client.change_seller(token, &seller, &client.new_key()).await?;
    let mut tax = TaxTerms::new("Demo House GmbH", "Theatergasse 1\n1060 Vienna", "DH", "13");
    tax.tax_id = "ATU12345678".to_owned();
    client.set_tax_terms(token, &tax, &client.new_key()).await?;
    let events = client.search_events(&EventSearch::default()).await?.items;
    for event in &events {
        if has_details(&event.text.title) {
            describe_show(client, token, &event.event_id, &event.text.title).await?;
            enable_transfers(client, token, &event.event_id).await?;
            add_pricing(client, token, &event.event_id).await?;
        }
    }
    if events.iter().any(|event| event.text.title == "The Long Night") {
        create_run(client, token).await?;
        create_festival(client, token).await?;
        super::tour::create_tour(client, token).await?;
    }
    Ok(())
}
