//! Draws on one page. Each mark is either tagged for screen readers or declared as decoration, as PDF/UA demands.

use krilla::color::{luma, rgb};
use krilla::geom::{PathBuilder, Point, Rect, Size, Transform};
use krilla::image::Image;
use krilla::paint::{Fill, Stroke, StrokeDash};
use krilla::surface::Surface;
use krilla::tagging::{Artifact, ArtifactType, ContentTag, SpanTag, Tag, TagGroup, TagKind};

use crate::colour::BORDER_GREY;
use crate::qr_code::Code;
use crate::text_block::Block;

/// A page being drawn. Coordinates are in points from the top left corner. Screen readers read the content in drawing
/// order.
pub(crate) struct Canvas<'a> {
    surface: Surface<'a>,
    section: TagGroup,
}

impl<'a> Canvas<'a> {
    pub(crate) fn new(surface: Surface<'a>) -> Self {
        Self { surface, section: TagGroup::new(Tag::Section) }
    }

    /// Returns the accessibility tags of everything drawn.
    pub(crate) fn finish(self) -> TagGroup {
        self.section
    }

    pub(crate) fn text(&mut self, block: &Block, (x, y): (f32, f32), colour: [u8; 3], tag: impl Into<TagKind>) {
        let tag = tag.into();
        self.paint(Some(fill(colour)), None);
        for paragraph in &block.paragraphs {
            let content = self.surface.start_tagged(ContentTag::Span(SpanTag::empty()));
            for piece in &paragraph.pieces {
                let start = Point::from_xy(x + piece.x, y + piece.baseline);
                self.surface.draw_glyphs(
                    start,
                    &piece.glyphs,
                    piece.typeface.font.clone(),
                    &paragraph.text,
                    block.size,
                    false,
                );
            }
            self.surface.end_tagged();
            self.section.push(TagGroup::with_children(tag.clone(), vec![content.into()]));
        }
    }

    /// Draws the code as one shape, since separate squares show hairlines between them.
    pub(crate) fn code(&mut self, code: &Code, (x, y): (f32, f32), module: f32, alternative: String) {
        let mut path = PathBuilder::new();
        for (column, row, len) in code.dark_runs() {
            if let Some(bar) = Rect::from_xywh(column as f32, row as f32, len as f32, 1.0) {
                path.push_rect(bar);
            }
        }
        // Printers mix RGB black from coloured inks. Greyscale black uses one ink and gives sharp edges.
        self.paint(Some(Fill { paint: luma::Color::black().into(), ..Fill::default() }), None);
        let content = self.surface.start_tagged(ContentTag::Other);
        self.surface.push_transform(&Transform::from_row(module, 0.0, 0.0, module, x, y));
        self.draw(path);
        self.surface.pop();
        self.surface.end_tagged();
        self.section.push(TagGroup::with_children(Tag::Figure(Some(alternative)), vec![content.into()]));
    }

    /// Draws a decorative image at this size.
    pub(crate) fn image(&mut self, image: &Image, (x, y): (f32, f32), (width, height): (f32, f32)) {
        let Some(size) = Size::from_wh(width, height) else { return };
        self.surface.start_tagged(ContentTag::Artifact(Artifact::with_kind(ArtifactType::Other)));
        self.surface.push_transform(&Transform::from_translate(x, y));
        self.surface.draw_image(image.clone(), size);
        self.surface.pop();
        self.surface.end_tagged();
    }

    /// A filled rectangle.
    pub(crate) fn panel(&mut self, from: (f32, f32), to: (f32, f32), colour: [u8; 3]) {
        self.paint(Some(fill(colour)), None);
        self.decorate(rectangle(from, to));
    }

    /// The outline of a rectangle.
    pub(crate) fn frame(&mut self, from: (f32, f32), to: (f32, f32), width: f32) {
        self.paint(None, Some(stroke(width)));
        self.decorate(rectangle(from, to));
    }

    pub(crate) fn dashes(&mut self, from: (f32, f32), to: (f32, f32), width: f32) {
        let mut path = PathBuilder::new();
        path.move_to(from.0, from.1);
        path.line_to(to.0, to.1);
        self.paint(
            None,
            Some(Stroke { dash: Some(StrokeDash { array: vec![4.0, 3.0], offset: 0.0 }), ..stroke(width) }),
        );
        self.decorate(path);
    }

    fn paint(&mut self, fill: Option<Fill>, stroke: Option<Stroke>) {
        self.surface.set_fill(fill);
        self.surface.set_stroke(stroke);
    }

    fn decorate(&mut self, path: PathBuilder) {
        self.surface.start_tagged(ContentTag::Artifact(Artifact::with_kind(ArtifactType::Other)));
        self.draw(path);
        self.surface.end_tagged();
    }

    fn draw(&mut self, path: PathBuilder) {
        if let Some(path) = path.finish() {
            self.surface.draw_path(&path);
        }
    }
}

fn rectangle(from: (f32, f32), to: (f32, f32)) -> PathBuilder {
    let mut path = PathBuilder::new();
    if let Some(rectangle) = Rect::from_ltrb(from.0, from.1, to.0, to.1) {
        path.push_rect(rectangle);
    }
    path
}

fn fill([red, green, blue]: [u8; 3]) -> Fill {
    Fill { paint: rgb::Color::new(red, green, blue).into(), ..Fill::default() }
}

fn stroke(width: f32) -> Stroke {
    Stroke { paint: fill(BORDER_GREY).paint, width, ..Stroke::default() }
}
