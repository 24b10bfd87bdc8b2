//! The name, logo and colour of sellers, and of the site itself.

use super::pictures::PictureName;
use crate::common::error::ServiceError;
use parking_lot::Mutex;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{GetOrganisations, GetProfiles, GetSettings, OrganisationId, Profile, ProfileOf};
use vestibule_notifications::{LOGO_FIELD, brand_colour};
use vestibule_web::views::Brand;

/// How long the site's brand is cached.
const TTL: Duration = Duration::from_secs(10);
/// How long a page waits for the site's brand.
const TIMEOUT: Duration = Duration::from_millis(500);

/// The name of the logo in an organisation's profile.
pub(crate) fn logo_name(profile: &Profile) -> Option<PictureName> {
    PictureName::parse(profile.get(LOGO_FIELD)?)
}

/// Reads an organisation's colour, and combines it with its name and logo.
pub(super) async fn load_brand(
    cluster: &ClusterCalls,
    organisation: OrganisationId,
    name: &str,
    profile: Option<&Profile>,
    consistency: Consistency,
) -> Brand {
    let mut brand = Brand {
        name: Some(name.to_owned()).filter(|name| !name.is_empty()),
        logo: profile.and_then(logo_name).map(|logo| logo.path(organisation, "small")),
        ..Brand::default()
    };
    // If the query fails, the pages have the default colour.
    if let Ok(settings) = cluster.ask(GetSettings(organisation), consistency).await {
        brand.sheet = brand_colour(&settings).map(vestibule_web::brand_sheet_path);
    }
    brand
}

/// The brand of pages that are about no event. It is that of the only organisation, and empty if there are several.
#[derive(Default)]
pub(crate) struct SiteBrandCache(Mutex<(Brand, Option<Instant>)>);

impl SiteBrandCache {
    /// The brand as last read, without any call to the cluster.
    pub(crate) fn peek(&self) -> Brand {
        self.0.lock().0.clone()
    }

    /// The brand. Once it has expired, one caller reloads it while the others get the previous one.
    pub(crate) async fn get(&self, cluster: &ClusterCalls) -> Brand {
        {
            let mut known = self.0.lock();
            if known.1.is_some_and(|read_at| read_at.elapsed() < TTL) {
                return known.0.clone();
            }
            known.1 = Some(Instant::now());
        }
        if let Ok(Ok(brand)) = tokio::time::timeout(TIMEOUT, Box::pin(load_site_brand(cluster))).await {
            self.0.lock().0 = brand;
        }
        self.peek()
    }

    pub(crate) fn expire(&self) {
        self.0.lock().1 = None;
    }
}

async fn load_site_brand(cluster: &ClusterCalls) -> Result<Brand, ServiceError> {
    let consistency = Consistency::AppliedMin(0);
    let all = cluster.ask(GetOrganisations, consistency).await?;
    let [only] = all.as_slice() else { return Ok(Brand::default()) };
    let profiles = cluster.ask(GetProfiles(vec![ProfileOf::Organisation(only.organisation)]), consistency).await?;
    Ok(load_brand(cluster, only.organisation, &only.name, profiles.values().next(), consistency).await)
}
