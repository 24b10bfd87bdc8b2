//! Draws measurements over time as an SVG chart, with one row for each series.

use std::time::Duration;

const WIDTH: f64 = 720.0;
/// The space above a series, which holds its name.
const NAME_HEIGHT: f64 = 26.0;
const MARK_HEIGHT: f64 = 14.0;

/// Series that share a time axis.
pub(crate) struct Chart<'a> {
    pub(crate) length: Duration,
    pub(crate) marks: &'a [Mark],
    pub(crate) series: Vec<Series>,
}

/// A named moment, drawn as a line through all series.
pub(crate) struct Mark {
    pub(crate) name: String,
    pub(crate) at: Duration,
}

/// One row, scaled to its highest value.
pub(crate) struct Series {
    pub(crate) name: &'static str,
    /// The height of the highest value, in pixels.
    pub(crate) height: f64,
    pub(crate) points: Vec<(Duration, f64)>,
}

impl Chart<'_> {
    pub(crate) fn to_svg(&self) -> String {
        let x = |at: Duration| 20.0 + WIDTH * at.div_duration_f64(self.length);
        let top = NAME_HEIGHT + MARK_HEIGHT * self.marks.len() as f64;
        let bottom = top + self.series.iter().map(|series| NAME_HEIGHT + series.height).sum::<f64>();
        let height = bottom + 30.0;
        let mut svg = format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 760 {height}" font-family="sans-serif" font-size="13"><rect width="760" height="{height}" fill="white"/>"#
        );
        let mut base = top;
        for Series { name, height, points } in &self.series {
            base += NAME_HEIGHT + height;
            let peak = points.iter().map(|(_, value)| *value).fold(1.0, f64::max);
            let point = |&(at, value): &(Duration, f64)| format!("{:.1},{:.0}", x(at), base - height * value / peak);
            let points: Vec<_> = points.iter().map(point).collect();
            svg += &format!(r#"<polygon points="20,{base} {} 740,{base}" fill="steelblue"/>"#, points.join(" "));
            svg += &format!("<text x=\"20\" y=\"{}\">{name} (up to {peak:.0})</text>\n", base - height - 6.0);
        }
        for (row, Mark { name, at }) in (1..).zip(self.marks) {
            let x = x(*at);
            let y = MARK_HEIGHT * f64::from(row);
            let anchor = if x < WIDTH / 4.0 { "start" } else { "end" };
            svg += &format!(
                r#"<path d="M{x:.0} {y}V{bottom}" stroke="firebrick" opacity="0.5"/><text x="{x:.0}" y="{y}" text-anchor="{anchor}" fill="firebrick">{name}</text>"#
            );
        }
        let minutes = self.length.as_secs() / 60;
        for minute in (0..=minutes).step_by(minutes as usize / 12 + 1) {
            let x = x(Duration::from_secs(60 * minute));
            svg += &format!(r#"<text x="{x:.0}" y="{}" text-anchor="middle">{minute} min</text>"#, bottom + 20.0);
        }
        svg + "</svg>\n"
    }
}
