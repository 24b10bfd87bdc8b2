"""Collects the results of a run's calls."""

from collections import Counter

from fields import fields_of
from recording import Call, Recording, Result
from transport import Response


class Recorder:
    """Names each call after its scenario and operation, and numbers the repetitions."""

    def __init__(self, released: list[Recording]) -> None:
        self.recording = Recording()
        self.scenario = "new_organisation"
        self.succeeded_operations: set[str] = set()
        self._repetitions: Counter[Call] = Counter()
        self._released_calls = {Call(call.name.split(" #")[0], call.caller) for it in released for call in it.calls}

    def is_worth_trying(self, operation: str, caller: str) -> bool:
        """A replay skips the attempts that every release refused, because their results are not compared."""
        return not self._released_calls or self._call(operation, caller) in self._released_calls

    def add(self, operation: str, caller: str, response: Response) -> None:
        call = self._call(operation, caller)
        self._repetitions[call] += 1
        if self._repetitions[call] > 1:
            call = Call(f"{call.name} #{self._repetitions[call]}", caller)
        self.recording.calls[call] = Result(response.status, fields_of(response.json))
        if response.succeeded:
            self.succeeded_operations.add(operation)

    def _call(self, operation: str, caller: str) -> Call:
        return Call(f"{self.scenario}: {operation}", caller)
