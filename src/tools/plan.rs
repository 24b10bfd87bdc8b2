//! `vestibule plan`: generates, validates and imports seating plans.

use crate::cli::PlanCommand;
use anyhow::Context;
use std::path::Path;
use std::process::ExitCode;
use vestibule_engine::plan;

/// The maximum plan size, in bytes. Gateways have the same limit.
const PLAN_LEN_MAX: u64 = 16 << 20;

pub(crate) fn run(command: PlanCommand) -> anyhow::Result<ExitCode> {
    match command {
        PlanCommand::Theatre => println!("{}", plan::theatre()),
        PlanCommand::Arena { seats } => println!("{}", plan::arena(seats)?),
        PlanCommand::Check { file } => {
            let plan = plan::read(&read(&file)?, &[]);
            let plan::ReadPlan { map, warnings, .. } =
                plan.map_err(|problems| anyhow::anyhow!("{} is invalid\n{problems}", file.display()))?;
            if !warnings.is_empty() {
                eprintln!("{warnings}");
            }
            println!("{}: {} seats in {} sections", map.name, map.seat_count(), map.sections.len());
            for category in &map.categories {
                println!("  category {}", category.name);
            }
            for area in &map.areas {
                println!("  area {}: {} places", area.name, area.capacity);
            }
        }
        PlanCommand::FromList { file, answers } => {
            let list = vestibule_seatlist::read_answered(&read(&file)?, &answers.unwrap_or_default());
            if let Some(lines) = &list.lines {
                eprintln!("{lines}");
            }
            if !list.warnings.is_empty() {
                eprintln!("{}", list.warnings);
            }
            anyhow::ensure!(list.problems.is_empty(), "{} is invalid\n{}", file.display(), list.problems);
            for price in &list.prices {
                let known = price.price.as_ref().map_or("several prices".to_owned(), ToString::to_string);
                eprintln!("{}: {known}", price.category);
            }
            for listed in &list.ticket_types {
                listed.prices.iter().for_each(|(category, price)| eprintln!("{category}, {}: {price}", listed.name));
            }
            print!("{}", list.plan);
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// Reads a file with a plan, if it is not too long.
pub(crate) fn read(file: &Path) -> anyhow::Result<Vec<u8>> {
    let context = || format!("cannot read the plan {}", file.display());
    let len = std::fs::metadata(file).with_context(context)?.len();
    anyhow::ensure!(len <= PLAN_LEN_MAX, "{} has {len} bytes, more than {PLAN_LEN_MAX}", file.display());
    std::fs::read(file).with_context(context)
}
