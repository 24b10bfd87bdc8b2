use super::files::{Draw, Receipt, read};
use super::*;
use std::path::PathBuf;

/// A draw of five tickets with a round of drand, and the receipt of the fourth, as a gateway returned them: see
/// `gateway/tests/gateway/queue/draws.rs`.
const DRAW: &str = include_str!("tests/draw.json");
const RECEIPT: &str = include_str!("tests/receipt.json");

/// Applies `change` to both fixtures and runs the checks.
fn check_modified(change: impl FnOnce(&mut serde_json::Value, &mut serde_json::Value)) -> Vec<CheckResult> {
    let mut draw = serde_json::from_str(DRAW).unwrap();
    let mut receipt = serde_json::from_str(RECEIPT).unwrap();
    change(&mut draw, &mut receipt);
    let draw: Draw = serde_json::from_value(draw).unwrap();
    let receipt: Receipt = serde_json::from_value(receipt).unwrap();
    check(&draw, Some(&receipt))
}

fn count_failures(found: &[CheckResult]) -> usize {
    found.iter().filter(|found| matches!(found, CheckResult::Failed(_))).count()
}

#[test]
fn published_draw_verifies() {
    let found = check_modified(|_, _| {});
    assert!(found.iter().all(|found| matches!(found, CheckResult::Passed(_))), "{found:#?}");
    let text: String = found.iter().map(|found| format!("{found}\n")).collect();
    assert!(
        text.contains("Ticket 4 is one of the 5") && text.contains("round 657413 of drand's chain quicknet"),
        "{text}"
    );
}

#[test]
fn tampering_is_detected() {
    let other = serde_json::json!("00".repeat(32));
    for member in ["commitment", "secret", "seed", "merkleRoot"] {
        assert!(count_failures(&check_modified(|draw, _| draw[member] = other.clone())) > 0, "{member}");
    }
    assert!(count_failures(&check_modified(|draw, _| draw["entrants"] = 6.into())) > 0, "a wrong entrant count fails");
    assert!(count_failures(&check_modified(|draw, _| draw["rounds"] = 89.into())) > 0, "fewer rounds");
    assert!(
        count_failures(&check_modified(|draw, _| draw["beaconPlan"]["round"] = 657_414.into())) > 0,
        "another round"
    );
    assert!(
        count_failures(&check_modified(|draw, _| draw["opensAt"] = "2023-09-15T11:00:03Z".into())) > 0,
        "a round that was known"
    );
    assert!(count_failures(&check_modified(|draw, _| draw["beacon"] = serde_json::Value::Null)) > 0, "no randomness");
    for member in ["subjectHash", "leaf"] {
        assert!(count_failures(&check_modified(|_, receipt| receipt[member] = other.clone())) > 0, "{member}");
    }
    assert!(count_failures(&check_modified(|_, receipt| receipt["number"] = 3.into())) > 0, "another ticket");
    assert!(count_failures(&check_modified(|_, receipt| receipt["proof"][0] = other.clone())) > 0, "another path");
    assert!(count_failures(&check_modified(|_, receipt| receipt["place"] = 6.into())) > 0, "another place");
}

#[test]
fn receipt_of_another_draw_is_not_a_failed_check() {
    let other = serde_json::json!("00".repeat(32));
    let found = check_modified(|_, receipt| receipt["merkleRoot"] = other.clone());
    assert_eq!(
        (count_failures(&found), found.iter().filter(|found| matches!(found, CheckResult::OtherDraw(_))).count()),
        (0, 1)
    );
    let (holds, text) = verdict(&found);
    assert!(!holds && text.starts_with("The receipt is not of this draw"), "{text}");
    let early = check_modified(|draw, _| {
        for member in ["entrants", "merkleRoot", "secret", "beacon", "seed", "rounds"] {
            draw.as_object_mut().unwrap().remove(member);
        }
    });
    assert!(count_failures(&early) == 0 && !verdict(&early).0, "{early:#?}");
    // A receipt without a Merkle root is still checked.
    assert_eq!(
        count_failures(&check_modified(|_, receipt| drop(receipt.as_object_mut().unwrap().remove("merkleRoot")))),
        0
    );
}

#[test]
fn verdict_counts_failures() {
    let verdict = |found: Vec<CheckResult>| verdict(&found);
    assert!(verdict(check_modified(|_, _| {})).0);
    let (holds, text) = verdict(check_modified(|draw, _| draw["rounds"] = 89.into()));
    assert!(!holds && text.ends_with("1 of the statements above is wrong."), "{text}");
    let (holds, text) = verdict(check_modified(|draw, _| {
        draw["rounds"] = 89.into();
        draw["commitment"] = "00".repeat(32).into();
    }));
    assert!(!holds && text.ends_with("2 of the statements above are wrong."), "{text}");
}

#[test]
fn missing_data_is_reported_as_not_checked() {
    let open = |found: Vec<CheckResult>| {
        assert_eq!(count_failures(&found), 0, "{found:#?}");
        found.iter().filter(|found| matches!(found, CheckResult::NotChecked(_))).count()
    };
    // Before the randomness is published, the receipt is verified, and nothing is drawn.
    let before = check_modified(|draw, receipt| {
        for member in ["secret", "beacon", "seed", "rounds"] {
            draw.as_object_mut().unwrap().remove(member);
        }
        receipt["place"] = serde_json::Value::Null;
    });
    assert_eq!(open(before), 1);
    // The format of gateways of the first version.
    assert_eq!(open(check_modified(|draw, _| draw["beaconPlan"] = serde_json::Value::Null)), 1);
    assert_eq!(open(check_modified(|draw, _| draw["beaconPlan"]["source"] = "a lottery".into())), 1);
    let draw: Draw = serde_json::from_str(DRAW).unwrap();
    assert_eq!(open(check(&draw, None)), 1);
}

#[test]
fn files_are_read_in_common_encodings() {
    let directory = tempfile::tempdir().unwrap();
    let save = |name: &str, bytes: &[u8]| -> PathBuf {
        let file = directory.path().join(name);
        std::fs::write(&file, bytes).unwrap();
        file
    };
    let utf16 = |mark: [u8; 2], write: fn(u16) -> [u8; 2]| -> Vec<u8> {
        mark.into_iter().chain(DRAW.encode_utf16().flat_map(write)).collect()
    };
    let good = [
        DRAW.as_bytes().to_vec(),
        ["\u{feff}", DRAW].concat().into_bytes(),
        utf16([0xff, 0xfe], u16::to_le_bytes),
        utf16([0xfe, 0xff], u16::to_be_bytes),
    ];
    for bytes in good {
        assert_eq!(read::<Draw>(&save("good.json", &bytes), "a draw").unwrap().entrants, Some(5));
    }
    for (bytes, reason) in [
        (RECEIPT.as_bytes(), "commitment"),
        (b"", "EOF"),
        (b"<html>", "expected value"),
        (br#"{"commitment": "12"}"#, "64 digits"),
    ] {
        let error = format!("{:#}", read::<Draw>(&save("bad.json", bytes), "a draw").unwrap_err());
        assert!(error.contains("bad.json is not a draw") && error.contains(reason), "{error}");
    }
    let long = read::<Draw>(&save("long.json", &vec![b' '; 2 << 20]), "a draw").unwrap_err();
    assert!(long.to_string().contains("longer than"), "{long}");
    let gone = read::<Draw>(&directory.path().join("gone.json"), "a draw").unwrap_err();
    assert!(gone.to_string().contains("cannot read"), "{gone}");
}
