//! The column names and keywords that banks use in CSV statements, in normalised form.

// Column names, in order of preference.

#[rustfmt::skip]
pub(super) const DATE: &[&str] = &[
    "bookingdate", "postingdate", "postdate", "entrydate", "completeddate", "datecompleted", "buchungstag", "buchungsdatum",
    "buchung", "boekdatum", "boekingsdatum", "date", "datum", "transactiondate", "transactiedatum", "valuedate",
    "wertstellung", "valutadatum", "rentedatum", "bookedat", "bookedon", "dateposted", "dateopération", "datecomptable",
    "fecha", "data", "dato", "created",
];
#[rustfmt::skip]
pub(super) const AMOUNT: &[&str] = &[
    "amount", "transactionamount", "betrag", "umsatz", "bedrag", "transactiebedrag", "value", "creditdebitamount",
    "montant", "importe", "importo",
];
#[rustfmt::skip]
pub(super) const CREDIT: &[&str] = &[
    "credit", "credits", "creditamount", "paidin", "moneyin", "deposit", "deposits", "haben", "gutschrift", "eingang", "bij",
    "crédit",
];
#[rustfmt::skip]
pub(super) const DEBIT: &[&str] = &[
    "debit", "debits", "debitamount", "paidout", "moneyout", "withdrawal", "withdrawals", "soll", "belastung",
    "lastschrift", "ausgang", "af", "debet", "débit",
];
#[rustfmt::skip]
pub(super) const SIGN: &[&str] = &[
    "sh", "sollhaben", "sollhabenkennzeichen", "afbij", "bijaf", "debitcredit", "creditdebit", "debetcredit", "creditdebet",
    "creditdebitindicator", "dc", "cd", "drcr", "crdr", "dk", "direction", "richtung", "inout", "sign", "vorzeichen",
];
#[rustfmt::skip]
pub(super) const CURRENCY: &[&str] = &[
    "currency", "ccy", "währung", "waehrung", "whg", "munt", "muntsoort", "valutacode", "paymentcurrency",
    "accountcurrency", "kontowährung", "devise",
];
/// Checksums cover these columns, [`FALLBACK_TEXT`] and [`PAYER`], so the three lists must not change.
#[rustfmt::skip]
pub(super) const TEXT: &[&str] = &[
    "reference", "paymentreference", "remittanceinformation", "purpose", "description", "transactiondescription", "details",
    "narrative", "memo", "message", "text", "verwendungszweck", "vorgangverwendungszweck", "zahlungsreferenz", "referenz",
    "beschreibung", "mitteilung", "buchungsdetails", "betalingskenmerk", "omschrijving", "omschrijving1", "omschrijving2",
    "omschrijving3", "mededeling", "mededelingen",
];
/// Most banks put the transaction type in these columns, but some put the whole remittance text.
pub(super) const FALLBACK_TEXT: &[&str] = &["buchungstext", "umsatztext"];
#[rustfmt::skip]
pub(super) const PAYER: &[&str] = &[
    "payer", "payername", "sender", "counterparty", "counterpartyname", "partnername", "zahlungspflichtiger",
    "begünstigterzahlungspflichtiger", "beguenstigterzahlungspflichtiger", "namezahlungsbeteiligter", "auftraggeberempfänger",
    "empfängerzahlungspflichtiger", "auftraggeberbegünstigter", "begünstigterauftraggeber", "auftraggeber", "naamtegenpartij",
    "naamtegenrekening", "tegenrekeninghouder", "naamomschrijving", "name", "naam", "payee", "namedescription",
];
#[rustfmt::skip]
pub(super) const MORE_PAYERS: &[&str] = &[
    "beneficiary", "beneficiarypayer", "payerbeneficiary", "sendername", "absender", "auftraggebername", "from", "nom",
];
pub(super) const STATUS: &[&str] = &["status", "state", "info"];
#[rustfmt::skip]
pub(super) const BALANCES: &[&str] = &[
    "openingbalance", "closingbalance", "balancebroughtforward", "balancecarriedforward", "anfangssaldo", "endsaldo",
    "kontostand", "alterkontostand", "neuerkontostand", "beginsaldo", "eindsaldo",
];

// Parts of column names.

/// Further columns with remittance text, which are often numbered.
#[rustfmt::skip]
pub(super) const TEXT_PARTS: &[&str] = &[
    "vwz", "verwendungszweck", "avisierung", "description", "omschrijving", "libell", "concepto", "causale", "remittance",
    "mitteilung", "comment", "note",
];
/// Columns with words that say nothing about the direction of a payment.
#[rustfmt::skip]
pub(super) const NEUTRAL_PARTS: &[&str] = &[
    "name", "naam", "empfänger", "empfaenger", "payee", "recipient", "holder", "inhaber", "bank", "bic", "swift", "blz",
    "iban", "bezeichnung", "country", "city", "referen", "mandat", "gläubiger", "glaeubiger",
];
pub(super) const CURRENCY_PARTS: &[&str] = &["currency", "ccy", "währung", "waehrung", "devise", "moneda", "divisa"];
/// Columns about another amount than the booked one.
pub(super) const OTHER_AMOUNT_PARTS: &[&str] =
    &["orig", "foreign", "fremd", "ursprung", "oorspr", "instructed", "local", "fee", "gebühr", "exchange"];
pub(super) const BALANCE_PARTS: &[&str] = &["balance", "saldo", "kontostand", "solde"];
/// Columns about the other party's account.
#[rustfmt::skip]
pub(super) const COUNTERPARTY_PARTS: &[&str] =
    &["gegen", "tegen", "counterpart", "contrepartie", "payer", "sender", "partner", "beteiligter", "zahlungspflichtig"];
