//! The comparisons as a table, and as a plot.

use std::fmt::Write;

/// The unit of a comparison.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Unit {
    /// More is better.
    PerSecond,
    /// Less is better.
    Millis,
}

/// One comparison.
pub(super) struct Comparison {
    pub(super) what: &'static str,
    pub(super) unit: Unit,
    /// The target ratio, if there is one.
    pub(super) goal: Option<f64>,
    /// Vestibule's result and the peer's result for each round. Empty if the peer is not installed.
    pub(super) rounds: Vec<(f64, f64)>,
}

impl Comparison {
    /// The rounds with the lowest, the median and the highest ratio.
    fn span(&self) -> Option<[(f64, f64); 3]> {
        let mut rounds = self.rounds.clone();
        rounds.sort_by(|one, other| ratio(*one).total_cmp(&ratio(*other)));
        Some([*rounds.first()?, rounds[rounds.len() / 2], *rounds.last()?])
    }

    fn verdict(&self, ratio: f64) -> &'static str {
        let Some(goal) = self.goal else { return "" };
        let is_met = if self.unit == Unit::PerSecond { ratio >= goal } else { ratio <= goal };
        if is_met { "met" } else { "missed" }
    }

    fn format_value(&self, value: f64) -> String {
        if self.unit == Unit::PerSecond { format!("{value:.0}/s") } else { format!("{value:.2} ms") }
    }
}

fn ratio((ours, theirs): (f64, f64)) -> f64 {
    ours / theirs
}

/// Renders a Markdown table, using the round with the median ratio.
pub(super) fn table(comparisons: &[Comparison]) -> String {
    let row = |it: &Comparison| {
        let what = it.what;
        let goal = it.goal.map(|goal| goal.to_string()).unwrap_or_default();
        let Some([lowest, median, highest]) = it.span() else {
            return format!("| {what} | SKIPPED | | | {goal} | |\n");
        };
        let ours = it.format_value(median.0);
        let theirs = it.format_value(median.1);
        let [lowest, median, highest] = [lowest, median, highest].map(ratio);
        let verdict = it.verdict(median);
        format!("| {what} | {ours} | {theirs} | {median:.2} ({lowest:.2} to {highest:.2}) | {goal} | {verdict} |\n")
    };
    let rows: String = comparisons.iter().map(row).collect();
    format!("| What | Vestibule | Peer | Ratio | Goal | |\n|---|---:|---:|---:|---:|---|\n{rows}")
}

const WIDTH: f64 = 720.0;
const MARGIN: f64 = 16.0;
const ROW_HEIGHT: f64 = 72.0;
const BARS_LEFT: f64 = 92.0;
const BAR_WIDTH_MAX: f64 = 520.0;

/// Two bars for each comparison, in SVG. Each pair has a scale of its own.
pub(super) fn plot(comparisons: &[Comparison]) -> Result<String, std::fmt::Error> {
    let measured: Vec<_> = comparisons.iter().filter_map(|it| Some((it, it.span()?[1]))).collect();
    let height = MARGIN + ROW_HEIGHT * measured.len() as f64;
    let mut svg = String::new();
    writeln!(
        svg,
        r##"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {height}" font-family="sans-serif" font-size="13" fill="#1c1c1c">
<title>Vestibule beside its peers</title>
<rect width="100%" height="100%" fill="#fff"/>"##
    )?;
    for (row, (it, (ours, theirs))) in measured.into_iter().enumerate() {
        let top = MARGIN + 12.0 + ROW_HEIGHT * row as f64;
        let better = if it.unit == Unit::Millis { " (less is better)" } else { "" };
        writeln!(svg, r#"<text x="{MARGIN}" y="{top}" font-weight="bold">{}{better}</text>"#, it.what)?;
        let right = WIDTH - MARGIN;
        let ratio = ours / theirs;
        writeln!(svg, r#"<text x="{right}" y="{top}" text-anchor="end">{ratio:.2} ×</text>"#)?;
        for (name, value, colour, y) in
            [("Vestibule", ours, "#1f5fbf", top + 8.0), ("Peer", theirs, "#8a8a8a", top + 28.0)]
        {
            let width = BAR_WIDTH_MAX * value / ours.max(theirs);
            let baseline = y + 12.0;
            writeln!(svg, r#"<text x="{MARGIN}" y="{baseline}">{name}</text>"#)?;
            writeln!(svg, r#"<rect x="{BARS_LEFT}" y="{y}" width="{width:.1}" height="16" fill="{colour}"/>"#)?;
            writeln!(
                svg,
                r#"<text x="{:.1}" y="{baseline}">{}</text>"#,
                BARS_LEFT + width + 6.0,
                it.format_value(value)
            )?;
        }
    }
    Ok(svg + "</svg>\n")
}
