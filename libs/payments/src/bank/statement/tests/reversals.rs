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
    let (credit, reversed, debit) = ("Credit 4500 1", "ReversedCredit 4500 1", "Debit -4500 1");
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
