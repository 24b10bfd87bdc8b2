//! `GET /metrics?format=prometheus`: the classic text format, for tools that cannot read OpenMetrics, such as `promtool`.
//!
//! It names counters with their suffix, and has only base units. The default format keeps the released gauges in milliseconds.

pub(super) fn from_open_metrics(text: &str) -> String {
    let mut classic = String::with_capacity(text.len());
    for family in format!("\n{text}").split("\n# HELP ").skip(1) {
        let mut lines = family.lines();
        let (name, help) = lines.next().and_then(|line| line.split_once(' ')).unwrap_or_default();
        let kind = lines.next().and_then(|line| line.rsplit(' ').next()).unwrap_or_default();
        let (new_name, kind) = match kind {
            "counter" => (format!("{name}_total"), kind),
            "info" => (format!("{name}_info"), "gauge"),
            _ => (name.replace("_milliseconds", "_seconds"), kind),
        };
        classic += &format!("# HELP {new_name} {}\n# TYPE {new_name} {kind}\n", help.replace(", in milliseconds", ""));
        for sample in lines.filter(|line| !line.starts_with('#')) {
            classic += &match sample.strip_prefix(name).and_then(|value| value.trim().parse::<f64>().ok()) {
                Some(millis) if name.ends_with("_milliseconds") => format!("{new_name} {}\n", millis / 1e3),
                _ => format!("{sample}\n"),
            };
        }
    }
    classic
}

#[cfg(test)]
mod tests {
    #[test]
    fn counters_get_their_suffix_and_gauges_their_base_unit() {
        let text = "# HELP a A.\n# TYPE a counter\na_total 1\n# HELP b_milliseconds B.\n# TYPE b_milliseconds gauge\nb_milliseconds -250\n# EOF\n";
        let classic = "# HELP a_total A.\n# TYPE a_total counter\na_total 1\n# HELP b_seconds B.\n# TYPE b_seconds gauge\nb_seconds -0.25\n";
        assert_eq!(super::from_open_metrics(text), classic);
    }
}
