"""Checks the GitHub workflows and the scripts that they run, as far as that is possible without a runner."""

import re
import unittest

import yaml

from support import ROOT, run, tool

WORKFLOWS = sorted((ROOT / ".github/workflows").glob("*.yml"))
SCRIPTS = [".ci/run", ".ci/kind", ".ci/lint-scripts", ".ci/released", "deploy/licenses", "deploy/debian/build"]
SCRIPTS += [".ci/lab-tools", "deploy/debian/prepare-node", "deploy/debian/install-manual", *(ROOT / "tests/deploy").glob("*.sh")]


class WorkflowTest(unittest.TestCase):
    def test_workflows_and_scripts_pass_their_linters(self):
        run(tool("actionlint"), "-shellcheck", tool("shellcheck"), *WORKFLOWS, cwd=ROOT)
        run(tool("shellcheck"), *SCRIPTS, *(ROOT / "deploy/debian/control").glob("p*"), cwd=ROOT)

    def test_jobs_have_timeouts_and_only_publishing_may_write(self):
        writers = []
        for path in WORKFLOWS:
            workflow = yaml.safe_load(path.read_text())
            self.assertEqual(workflow["permissions"], {"contents": "read"}, path.name)
            for name, job in workflow["jobs"].items():
                self.assertTrue("timeout-minutes" in job or "uses" in job, f"{path.name}: {name} has no timeout")
                if "permissions" in job:
                    writers.append(f"{path.name}: {name}")
        self.assertEqual(writers, ["release.yml: publish"])

    def test_nightly_workflow_runs_every_part_and_the_advisories(self):
        justfile = (ROOT / "justfile").read_text()
        parts = re.findall(r"^nightly-(\w+):", justfile, re.MULTILINE)
        self.assertIn(f'nightly *parts="{" ".join(parts)}":', justfile)
        strategy = yaml.safe_load((ROOT / ".github/workflows/nightly.yml").read_text())["jobs"]["suite"]["strategy"]
        self.assertEqual(strategy["matrix"]["recipe"], [f"nightly-{part}" for part in parts if part != "kubelet"] + ["mutants", "advisories"])
        self.assertFalse(strategy["fail-fast"])

    def test_workflows_use_the_compiler_of_the_instruction_baseline(self):
        used = {version for path in WORKFLOWS for version in re.findall(r"rust:([\d.]+)", path.read_text())}
        baseline = re.findall(r"^rustc (\S+)", (ROOT / "benches/guard/baseline.txt").read_text(), re.MULTILINE)
        self.assertEqual(used, set(baseline))
