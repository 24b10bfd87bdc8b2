//! Adds realistic details to the demo's shows: a picture, a running time, an address, a contact, tax terms, and a bank
//! account for transfers.

use super::pricing::add_pricing;
use super::runs::{create_festival, create_run};
use super::show_details::{describe_show, enable_transfers, has_details};
use vestibule_client::bodies::about::SellerInput;
use vestibule_client::bodies::receipts::TaxTermsInput;
use vestibule_client::{Client, Token, endpoints};

/// The seller's colour.
pub(crate) const BRAND_COLOUR: &str = "#5b3df5";

/// Adds the seller's details, and those of the shows that exist by now.
pub(crate) async fn add_details(client: &Client, token: &Token) -> anyhow::Result<()> {
    let seller = SellerInput {
        email: Some("tickets@example.org".to_owned()),
        account_holder: Some("Demo House".to_owned()),
        // The IBAN that examples use.
        iban: Some("DE89370400440532013000".to_owned()),
        consent_text: Some("Email me about future events. I can unsubscribe at any time.".to_owned()),
        consent_text_de: Some(
            "Ich möchte E-Mails zu künftigen Veranstaltungen erhalten und kann mich jederzeit abmelden.".to_owned(),
        ),
        ..SellerInput::default()
    };
    client.call(&endpoints::CHANGE_SELLER, ()).json(&seller).token(token).key(&client.new_key()).await?;
    let tax = TaxTermsInput {
        seller: "Demo House GmbH".to_owned(),
        address: "Theatergasse 1\n1060 Vienna".to_owned(),
        postal_address: None,
        tax_id: Some("ATU12345678".to_owned()),
        prefix: "DH".to_owned(),
        rate: "13".parse().map_err(anyhow::Error::msg)?,
        exemption_note: None,
    };
    client.call(&endpoints::SET_TAX_TERMS, ()).json(&tax).token(token).key(&client.new_key()).await?;
    let events = client.call(&endpoints::LIST_EVENTS, ()).await?.items;
    for event in &events {
        if has_details(&event.title) {
            describe_show(client, token, &event.event_id, &event.title).await?;
            enable_transfers(client, token, &event.event_id).await?;
            add_pricing(client, token, &event.event_id).await?;
        }
    }
    if events.iter().any(|event| event.title == "The Long Night") {
        create_run(client, token).await?;
        create_festival(client, token).await?;
        super::tour::create_tour(client, token).await?;
    }
    Ok(())
}
