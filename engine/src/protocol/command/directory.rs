//! The commands of the directory.

use super::Sender;
use crate::{
    AcknowledgeEvents, ActivateShowtime, ArchiveShowtime, ChangeProfile, CreateEvent, CreateOrganisation, CreateUser,
    CreateVenue, DeleteEvent, DescribeVenue, DropDraft, GrantRole, Growth, KeepGroup, MoveShowtime, Needs, PlanGroups,
    PublishDraft, PutDraft, PutPassKeys, PutSetting, PutSignIn, PutTokenKeys, RaiseLevel, RegisterNode, RegisterSink,
    RemoveSink, RetireNode, RevokeRole, RotateTokenKey, ScheduleAccessible, ScheduleOverlapping, ScheduleShowtime,
    SetGroups, SetLimits, SetNodeState, SetPlacement, StaffCommand, TakeSignIn, UpdateEvent, UpdateOrganisation,
    UpdateUser, UpdateVenue,
};
use serde::{Deserialize, Serialize};

/// A command to the directory.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DirectoryCommand {
    /// Advances log time, which triggers any work that is due.
    Tick,
    /// See [`SetGroups`].
    SetGroups(SetGroups),
    /// See [`PutTokenKeys`].
    PutTokenKeys(PutTokenKeys),
    /// See [`CreateOrganisation`].
    CreateOrganisation(CreateOrganisation),
    /// See [`CreateVenue`].
    CreateVenue(CreateVenue),
    /// See [`CreateEvent`].
    CreateEvent(CreateEvent),
    /// See [`UpdateEvent`].
    UpdateEvent(UpdateEvent),
    /// See [`DeleteEvent`].
    DeleteEvent(DeleteEvent),
    /// See [`ScheduleShowtime`].
    ScheduleShowtime(ScheduleShowtime),
    /// See [`ActivateShowtime`].
    ActivateShowtime(ActivateShowtime),
    /// See [`ArchiveShowtime`].
    ArchiveShowtime(ArchiveShowtime),
    /// See [`UpdateOrganisation`].
    UpdateOrganisation(UpdateOrganisation),
    /// See [`UpdateVenue`].
    UpdateVenue(UpdateVenue),
    /// See [`CreateUser`].
    CreateUser(CreateUser),
    /// See [`UpdateUser`].
    UpdateUser(UpdateUser),
    /// See [`GrantRole`].
    GrantRole(GrantRole),
    /// See [`RevokeRole`].
    RevokeRole(RevokeRole),
    /// See [`RegisterNode`].
    RegisterNode(RegisterNode),
    /// See [`SetNodeState`].
    SetNodeState(SetNodeState),
    /// See [`SetPlacement`].
    SetPlacement(SetPlacement),
    /// See [`RotateTokenKey`].
    RotateTokenKey(RotateTokenKey),
    /// See [`SetLimits`].
    SetLimits(SetLimits),
    /// See [`RegisterSink`].
    RegisterSink(RegisterSink),
    /// See [`AcknowledgeEvents`].
    AcknowledgeEvents(AcknowledgeEvents),
    /// See [`RemoveSink`].
    RemoveSink(RemoveSink),
    /// See [`RetireNode`].
    RetireNode(RetireNode),
    /// See [`RaiseLevel`].
    RaiseLevel(RaiseLevel),
    /// See [`DescribeVenue`].
    DescribeVenue(DescribeVenue),
    /// See [`PutPassKeys`].
    PutPassKeys(PutPassKeys),
    /// See [`PutSignIn`].
    PutSignIn(PutSignIn),
    /// See [`TakeSignIn`].
    TakeSignIn(TakeSignIn),
    /// See [`PutDraft`].
    PutDraft(PutDraft),
    /// See [`PublishDraft`].
    PublishDraft(PublishDraft),
    /// See [`DropDraft`].
    DropDraft(DropDraft),
    /// See [`ScheduleAccessible`].
    ScheduleAccessible(ScheduleAccessible),
    /// See [`ScheduleOverlapping`].
    ScheduleOverlapping(ScheduleOverlapping),
    /// See [`MoveShowtime`].
    MoveShowtime(MoveShowtime),
    /// See [`ChangeProfile`].
    ChangeProfile(ChangeProfile),
    /// See [`PutSetting`].
    PutSetting(PutSetting),
    /// See [`PlanGroups`].
    PlanGroups(PlanGroups),
    /// See [`KeepGroup`].
    KeepGroup(KeepGroup),
    /// See [`StaffCommand`].
    Staff(Box<StaffCommand>),
    /// See [`RecordBackup`](crate::RecordBackup).
    RecordBackup(crate::RecordBackup),
    /// See [`RegisterNamedNode`](crate::RegisterNamedNode).
    RegisterNamedNode(crate::RegisterNamedNode),
    /// See [`MoveShowtimeFrom`](crate::MoveShowtimeFrom).
    MoveShowtimeFrom(crate::MoveShowtimeFrom),
    /// See [`AmendVenue`](crate::AmendVenue).
    AmendVenue(crate::AmendVenue),
    /// See [`ChangeRoom`](crate::ChangeRoom).
    ChangeRoom(Box<crate::ChangeRoom>),
    /// See [`BeginJob`](crate::BeginJob).
    BeginJob(Box<crate::BeginJob>),
    /// See [`FinishJob`](crate::FinishJob).
    FinishJob(crate::FinishJob),
    /// See [`ExpectContinuousBackup`](crate::ExpectContinuousBackup).
    ExpectContinuousBackup(crate::ExpectContinuousBackup),
    /// See [`CreateTour`](crate::CreateTour).
    CreateTour(crate::CreateTour),
    /// See [`ScheduleInTour`](crate::ScheduleInTour).
    ScheduleInTour(Box<crate::ScheduleInTour>),
    /// See [`AmendProfile`](crate::AmendProfile).
    AmendProfile(crate::AmendProfile),
    /// See [`PutDraftWithDemand`](crate::PutDraftWithDemand).
    PutDraftWithDemand(crate::PutDraftWithDemand),
}

impl DirectoryCommand {
    /// Whether the command changes the cluster, its keys or a global role. Only nodes and operators may send such
    /// commands.
    pub fn is_for_operators(&self) -> bool {
        self.requirements().0 == Sender::Operator
    }

    /// The permanent state that the command adds, unless it is a retry. Updates, and commands that finish setting up a
    /// showtime, do not count.
    pub fn growth(&self) -> Option<Growth> {
        let adds = match self {
            Self::CreateVenue(_)
            | Self::CreateEvent(_)
            | Self::ScheduleShowtime(_)
            | Self::PublishDraft(_)
            | Self::ScheduleAccessible(_)
            | Self::ScheduleOverlapping(_)
            | Self::CreateTour(_)
            | Self::ScheduleInTour(_) => true,
            // Earlier layouts of a venue are kept.
            Self::UpdateVenue(args) => args.map.is_some(),
            Self::PutDraft(args) | Self::PutDraftWithDemand(crate::PutDraftWithDemand { draft: args, .. }) => {
                args.draft.is_none()
            }
            Self::ChangeRoom(args) => matches!(args.change, crate::RoomChange::Create { .. }),
            Self::BeginJob(args) => return args.first.as_ref()?.to_command().growth(),
            _ => false,
        };
        adds.then_some(Growth::Catalogue)
    }

    /// The minimum rules level that the command requires.
    pub fn needs(&self) -> Needs {
        self.requirements().1
    }

    /// Who may send the command, and from which level. There is no wildcard arm, so a new command must state both.
    fn requirements(&self) -> (Sender, Needs) {
        let operator_if = |condition| if condition { Sender::Operator } else { Sender::Any };
        match self {
            Self::RaiseLevel(args) => (Sender::Operator, args.needs()),
            Self::SetGroups(_)
            | Self::RegisterNode(_)
            | Self::SetNodeState(_)
            | Self::SetPlacement(_)
            | Self::RetireNode(_)
            | Self::SetLimits(_)
            | Self::RotateTokenKey(_) => (Sender::Operator, Needs::level(1)),
            Self::PutSignIn(_) => (Sender::Operator, Needs::level(2)),
            Self::PlanGroups(_) => (Sender::Operator, Needs::level(3)),
            Self::RecordBackup(_) | Self::RegisterNamedNode(_) => (Sender::Operator, Needs::level(4)),
            Self::GrantRole(GrantRole { organisation, .. }) | Self::RevokeRole(RevokeRole { organisation, .. }) => {
                (operator_if(organisation.is_none()), Needs::level(1))
            }
            // Gateways may create the first key.
            Self::PutPassKeys(args) => (operator_if(args.keys.iter().any(|key| key.number > 1)), Needs::level(2)),
            Self::Staff(args) => {
                use StaffCommand::{PutOperatorKey, Resume, RotateKeys};
                (
                    operator_if(matches!(**args, PutOperatorKey(..) | RotateKeys(_) | Resume(_))),
                    Needs::level(args.level()),
                )
            }
            Self::CreateVenue(CreateVenue { map, .. }) | Self::UpdateVenue(UpdateVenue { map: Some(map), .. }) => {
                (Sender::Any, map.needs())
            }
            Self::Tick
            | Self::PutTokenKeys(_)
            | Self::CreateOrganisation(_)
            | Self::CreateEvent(_)
            | Self::UpdateEvent(_)
            | Self::DeleteEvent(_)
            | Self::ScheduleShowtime(_)
            | Self::ActivateShowtime(_)
            | Self::ArchiveShowtime(_)
            | Self::UpdateOrganisation(_)
            | Self::UpdateVenue(_)
            | Self::CreateUser(_)
            | Self::UpdateUser(_)
            | Self::RegisterSink(_)
            | Self::AcknowledgeEvents(_)
            | Self::RemoveSink(_) => (Sender::Any, Needs::level(1)),
            Self::DescribeVenue(_)
            | Self::TakeSignIn(_)
            | Self::PutDraft(_)
            | Self::PublishDraft(_)
            | Self::DropDraft(_)
            | Self::ScheduleAccessible(_) => (Sender::Any, Needs::level(2)),
            Self::ScheduleOverlapping(_)
            | Self::MoveShowtime(_)
            | Self::ChangeProfile(_)
            | Self::PutSetting(_)
            | Self::KeepGroup(_) => (Sender::Any, Needs::level(3)),
            Self::MoveShowtimeFrom(_) | Self::AmendVenue(_) | Self::ChangeRoom(_) => (Sender::Any, Needs::level(4)),
            Self::BeginJob(args)
                if matches!(args.first, Some(crate::FirstCommand::AmendProfile(_)))
                    || args.expected_buyers().is_some() =>
            {
                (Sender::Any, Needs::level(7))
            }
            Self::BeginJob(args) if args.options.iter().any(|it| matches!(it, crate::JobOption::CurrentPlan(..))) => {
                (Sender::Any, Needs::level(6))
            }
            Self::BeginJob(args) if args.first.as_ref().is_some_and(crate::FirstCommand::is_for_tour) => {
                (Sender::Any, Needs::level(6))
            }
            Self::BeginJob(_) | Self::FinishJob(_) => (Sender::Any, Needs::level(5)),
            Self::CreateTour(_) | Self::ScheduleInTour(_) => (Sender::Any, Needs::level(6)),
            Self::ExpectContinuousBackup(_) => (Sender::Operator, Needs::level(6)),
            Self::AmendProfile(_) | Self::PutDraftWithDemand(_) => (Sender::Any, Needs::level(7)),
        }
    }
}
