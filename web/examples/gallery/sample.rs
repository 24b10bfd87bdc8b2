//! A page with its name, and the ways to derive one from another.

use std::any::{Any, type_name};
use vestibule_web::views::{Forms, IdentityPage, PlanStep, Planner, ReviewStep, Topic, VenueStep};
use vestibule_web::{Frame, PageView};

/// A page of any type that can be copied.
pub(crate) trait SampleView: PageView {
    fn boxed_copy(&self) -> AnyPage;
}

impl<T: PageView + Clone> SampleView for T {
    fn boxed_copy(&self) -> AnyPage {
        Box::new(self.clone())
    }
}

pub(crate) type AnyPage = Box<dyn SampleView>;

pub(crate) struct Sample {
    pub(crate) name: String,
    pub(crate) page: AnyPage,
    pub(crate) frame: Frame,
}

impl Clone for Sample {
    fn clone(&self) -> Self {
        Self { name: self.name.clone(), page: self.page.boxed_copy(), frame: self.frame.clone() }
    }
}

impl Sample {
    /// The view, if it is a `T`.
    pub(crate) fn get<T: PageView>(&self) -> Option<&T> {
        (&*self.page as &dyn Any).downcast_ref()
    }

    pub(crate) fn get_mut<T: PageView>(&mut self) -> Option<&mut T> {
        (&mut *self.page as &mut dyn Any).downcast_mut()
    }

    pub(crate) fn is<T: PageView>(&self) -> bool {
        self.get::<T>().is_some()
    }

    /// The view, which must be a `T`.
    #[track_caller]
    pub(crate) fn view<T: PageView>(&mut self) -> &mut T {
        assert!(self.is::<T>(), "{} is not a {}", self.name, type_name::<T>());
        self.get_mut().expect("the type was just checked")
    }

    #[track_caller]
    pub(crate) fn venue_step(&mut self) -> &mut VenueStep {
        let PlanStep::Venue(step) = &mut self.view::<Planner>().now else { panic!("not the venue step") };
        step
    }

    #[track_caller]
    pub(crate) fn review_step(&mut self) -> &mut ReviewStep {
        let PlanStep::Review(step) = &mut self.view::<Planner>().now else { panic!("not the review step") };
        step
    }

    /// The topic of an identity page.
    #[track_caller]
    pub(crate) fn topic(&mut self) -> &mut Topic {
        &mut self.view::<IdentityPage>().topic
    }
}

/// Adds a copy of the sample named `base`.
pub(super) fn copy_sample<'a>(samples: &'a mut Vec<Sample>, base: &str, name: &str) -> &'a mut Sample {
    let base = samples.iter().find(|sample| sample.name == base).unwrap_or_else(|| panic!("no sample {base}"));
    samples.push(Sample { name: name.to_owned(), ..base.clone() });
    samples.last_mut().expect("it was just added")
}

/// Adds a copy of the sample `base`, named `{base}-{suffix}`.
pub(super) fn add_variant<'a>(samples: &'a mut Vec<Sample>, base: &str, suffix: &str) -> &'a mut Sample {
    copy_sample(samples, base, &format!("{base}-{suffix}"))
}

/// The name of the first sample whose view is a wanted `T`.
#[track_caller]
pub(super) fn find_name<T: PageView>(samples: &[Sample], is_wanted: impl Fn(&T) -> bool) -> String {
    samples.iter().find(|sample| sample.get().is_some_and(&is_wanted)).expect("a sample is wanted").name.clone()
}

pub(super) fn form_state(values: &[(&str, &str)], wrong: &[(&str, &'static str)], done: Option<&str>) -> Forms {
    let mut forms = Forms::default();
    forms.values.extend(values.iter().map(|&(name, text)| (name.to_owned(), text.to_owned())));
    forms.wrong.extend(wrong.iter().map(|&(name, why)| (name.to_owned(), why)));
    forms.done = done.map(str::to_owned);
    forms
}
