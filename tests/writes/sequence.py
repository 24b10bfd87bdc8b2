"""Runs all scenarios against a program."""

from dataclasses import dataclass, replace
from pathlib import Path

from api_client import CallError, Client
from audit_log import read_audit_fields
from demo_process import run_demo
from organisation import Organisation
from recorder import Recorder
from recording import Recording
from scenarios import SCENARIOS, Scenario
from webhook_receiver import receive_webhooks

WRITE_METHODS = {"post", "put", "patch", "delete"}


@dataclass(frozen=True)
class Run:
    recording: Recording
    # Why scenarios ended early, except at an operation that the program does not have yet.
    errors: list[str]


def run_sequence(program: Path, released: list[Recording]) -> Run:
    """`released` has the recordings that the run will be compared with, and is empty for a new recording."""
    recorder = Recorder(released)
    errors = []
    with receive_webhooks() as webhook_url, run_demo(program) as demo:
        anonymous = Client(demo.http_address, "anonymous", None, recorder)
        operations = _write_operations(anonymous)
        organisation = Organisation(demo, anonymous, webhook_url)
        for scenario in SCENARIOS:
            recorder.scenario = scenario.run.__name__
            for caller in _callers(organisation, scenario):
                try:
                    scenario.run(organisation, caller)
                except CallError as error:
                    if error.operation in operations or error.operation.startswith("GET "):
                        errors.append(f"{recorder.scenario} stopped at {error}")
                except (LookupError, TypeError, ValueError, TimeoutError) as error:
                    errors.append(f"{recorder.scenario} as {caller.name} stopped with {error!r}")
        recorder.recording.audit_fields = read_audit_fields(organisation.setup)
    recorder.recording.uncalled_operations = operations - recorder.succeeded_operations
    return Run(recorder.recording, errors)


def _callers(organisation: Organisation, scenario: Scenario) -> list[Client]:
    """Returns the scenario's callers. In the first one's run, all other roles and keys try each call too."""
    if not scenario.callers:
        return [organisation.anonymous]
    names = scenario.callers if scenario.with_every_caller else scenario.callers[:2]
    first, *others = [organisation.staff[name] for name in names]
    lesser = tuple(client for name, client in organisation.staff.items() if name not in scenario.callers)
    return [replace(first, lesser_callers=lesser), *others]


def _write_operations(client: Client) -> set[str]:
    return {
        f"{method.upper()} {path.removeprefix('/api/v1')}"
        for path, methods in client.get("/openapi.json")["paths"].items()
        for method in WRITE_METHODS.intersection(methods)
    }
