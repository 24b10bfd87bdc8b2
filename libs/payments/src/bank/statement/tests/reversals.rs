//! Debits, and the credits that they take back.

use super::*;

fn csv(rows: &str) -> Vec<String> {
    kinds(&format!("Date;Name;Text;Amount\n{rows}"))
}

#[test]
fn credit_and_its_reversal_pay_nothing_in_any_format() {
    let details = "<NtryDtls><TxDtls><RmtInf><Ustrd><1><2></Ustrd></RmtInf></TxDtls></NtryDtls>";
    let reversal = entry("45", "BOOK", &format!("<RvslInd>true</RvslInd>{details}")).replace("CRDT", "DBIT");
    for file in [
        &*camt(&[entry("45", "BOOK", details), reversal]),
        ":20:1\n:60F:C270101EUR0,\n:61:270102C45,NTRF\n:86:<1><2>\n:61:270102RC45,NTRF\n:86:<1><2>\n:62F:C270102EUR0,\n",
        "Date;Text;Amount\n2.1.27;<1><2>;45\n3.1.27;Storno <1><2>;-45",
    ] {
        assert_eq!(kinds(file), ["ReversedCredit 4500 1", "Reversal -4500 1"], "{file}");
        assert_eq!(summarise(file), ["2"]);
    }
}

#[test]
fn debit_takes_back_one_earlier_credit_of_its_amount() {
    let credit = "Credit 4500 1";
    let reversed = "ReversedCredit 4500 1";
    let debit = "Debit -4500 1";
    assert_eq!(csv("3.1.27;;<1><2>;-45\n2.1.27;;<1><2>;45\n2.1.27;;<1><2>;45"), [debit, credit, reversed]);
    assert_eq!(csv("2.1.27;;<1><2>;-45\n3.1.27;;<1><2>;45"), [debit, credit]);
    assert_eq!(
        csv("2.1.27;;<1><2>;45\n3.1.27;;<1><2>;-5\n3.1.27;;Rent;-45"),
        [credit, "Debit -500 1", "Debit -4500 0"]
    );
}

#[test]
fn reversal_may_lack_the_reference_or_include_charges() {
    let credits = "2.1.27;Ann;<1><2>;45\n2.1.27;Bob;x;45\n";
    assert_eq!(csv(&format!("{credits}3.1.27;Ann;Reversal;-45"))[..2], ["ReversedCredit 4500 1", "Credit 4500 0"]);
    assert_eq!(csv(&format!("{credits}3.1.27;;Reversal <1><2>;-48"))[..2], ["ReversedCredit 4500 1", "Credit 4500 0"]);
    assert_eq!(csv(&format!("{credits}3.1.27;;Reversal;-45"))[..2], ["ReversedCredit 4500 1", "ReversedCredit 4500 0"]);
}

#[test]
fn reversal_of_a_debit_is_not_a_credit() {
    assert_eq!(kinds(&camt(&[entry("5", "BOOK", "<RvslInd>true</RvslInd>")])), ["Reversal 500 0"]);
}

#[test]
fn credit_in_doubt_is_never_returned_for_booking() {
    let one_detail =
        "<NtryDtls><TxDtls><Amt Ccy='EUR'>45</Amt><RmtInf><Ustrd><1><2></Ustrd></RmtInf></TxDtls></NtryDtls>";
    assert_eq!(kinds(&camt(&[entry("544.60", "BOOK", one_detail)])), ["Credit 4500 1"]);
    for file in [
        "Date;Text;Amount;Code\n2.1.27;<1><2>;45;40\n2.1.27;Grant;500;50\n",
        "Date;Text;Amount;Status\n2.1.27;<1><2>;45;Sent\n2.1.27;Grant;500;Received\n",
        "Details;Date;Description;Amount\nDEBIT;2.1.27;<1><2>;45\nCREDIT;2.1.27;Grant;500\n",
        "Date;Text;Amount;Bank transaction type\n2.1.27;<1><2>;45;Uttag\n2.1.27;Grant;500;Insättning\n",
        "Date;Text;Amount;Balance\n2.1.27;Grant;500;1500\n2.1.27;<1><2>;45;1455\n",
        "Date;Text;Amount;Type\n2.1.27;<1><2>;45;Outgoing\n2.1.27;Fee;-5;Outgoing\n",
        "Date;Text;Amount;Transaction status\n2.1.27;<1><2>;45;Rejected\n2.1.27;Fee;-5;Completed\n",
        "Date;Text;Amount\n2.1.27;<1><2>;45\n3.1.27;<1><2> with a fee;-48\n",
        "Date;Name;Text;Amount\n2.1.27;Ann;<1><2>;45\n3.1.27;The bank;Storno Gutschrift;-45\n",
        "Date;Text;Amount\n2.1.27;<1><2>;45\n3.1.27;Storno <1><2>;45\n",
        "Date;Text;Amount\n2.1.27;SAMMELGUTSCHRIFT <1><2> Miete;545\n",
        ":20:1\n:60F:C270101EUR0,\n:61:270102C545,NTRF\n:86:194?00SEPA-SAMMLER-HABEN?20<1><2>\n:62F:C270102EUR545,\n",
        "Date;Text;Amount ($)\n2.1.27;<1><2>;45\n",
        "Date;Text;Amount;Balance (GBP)\n2.1.27;<1><2>;45;100\n",
    ] {
        let pays = |it: &Entry| it.kind == EntryKind::Credit && !it.orders.is_empty() && it.amount.currency == EUR;
        assert!(!parse_with(file, &Mapping::default()).unwrap_or_default().iter().any(pays), "{file}");
    }
}
