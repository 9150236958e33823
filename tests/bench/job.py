"""The type of a row in the tables of tests/bench/jobs.py."""
import dataclasses

from job_inputs import Input
from job_sandbox import is_window_step


@dataclasses.dataclass(frozen=True)
class Job:
    """`setup` and `work` are steps, which job_sandbox.py describes. Only `work` is measured."""
    work: str
    inputs: list[Input]
    setup: str = ""
    status: int = 0  # The commands in `work` may exit with this status instead of 0.
    title: str = ""  # By default, the title is the first command.
    peers: tuple[str, ...] = ()  # The same work with zkCli.sh and with kazoo. Either may be empty.

    @property
    def uses_window(self) -> bool:
        return any(map(is_window_step, self.work.split("; ")))

    def name(self, source: Input) -> str:
        return f"{self.title or '`viv ' + self.work.partition('; ')[0] + '`'} ({source.name})"

    def commands(self) -> set[str]:
        """Returns the first word and the first two words of each step and of the title, which include the commands that it runs."""
        steps = [step.removeprefix("run ").split() for step in [*self.work.split("; "), self.title.strip("`").removeprefix("viv ")]]
        return {" ".join(words[:count]) for words in steps for count in (1, 2)}
