"""The jobs of tests/bench/jobs.py. Every command of viv, of its shell and of the window must appear in a job or in a list below."""
import dataclasses
import re

from job_inputs import ATTEMPTS, CHAIN, HISTORY, LINE, LINES, LOG, QUEUE, SCRIPT, TABS, TREE, VERSIONS, Input


@dataclasses.dataclass(frozen=True)
class Job:
    """`setup` and `work` are the arguments of viv, or the steps of job_bench if the job has a title. Only `work` is measured."""
    work: str
    inputs: list[Input]
    setup: str = ""
    status: int = 0  # The exit status of viv.
    title: str = ""

    @property
    def uses_window(self) -> bool:
        return bool(self.title)

    def name(self, source: Input) -> str:
        return f"window: {self.title} ({source.name})" if self.uses_window else f"`viv {self.work}` ({source.name})"

    def commands(self) -> list[str]:
        words = self.work.split()
        return re.findall(r"\brun ([\w.]+)", self.work) if self.uses_window else [words[0], " ".join(words[:2])]


def window(title: str, inputs: list[Input], setup: str, work: str) -> Job:
    return Job(work, inputs, setup, title=title)


TREES, VALUES = [TREE, QUEUE, CHAIN], [LINES, LINE]
OPEN = "go /data; run tree.focus"
MARK = f"{OPEN}; press Right; run marks.children"
PASTE = "run marks.clear; go /target; run tree.focus; run znode.paste"
MOVE = f"{PASTE}; click Move; expect moved"
DELETE = "run znode.delete; click Delete; expect deleted"
UNDO = "run tree.focus; run changes.undo; expect You can undo; press Return; expect Undone"
EDIT = "go /data; press Alt+0"  # The first key also registers the commands of the znode's tabs.

JOBS = [
    Job("shell ls -R /data", TREES),
    Job("shell getAllChildrenNumber /data", [TREE]),
    Job("shell du /data", TREES),
    Job("shell find /data -name *7*", TREES),
    Job("shell find /data -grep [0-9]+.example", TREES + VALUES),
    Job("shell summary /data", [CHAIN]),
    Job("shell summary /data", [QUEUE], status=5),
    Job("shell export /data out.txt", TREES + VALUES),
    Job("shell export /data out.json", [TREE, LINE]),
    Job("shell export -format folder /data out", [TREE, QUEUE]),
    Job("shell import --no-counters export.txt /copy", TREES),
    Job("shell import --no-counters out /copy", [TREE, QUEUE], "shell export -format folder /data out"),
    Job("shell cp -r /data /copy", TREES + VALUES),
    Job("shell diff /data /copy", TREES, "shell cp -r /data /copy"),
    Job("shell diff /data /target", VALUES, status=1),
    Job("shell replace -n /data .example .test", TREES + VALUES),
    Job("shell replace /data .example .test", TREES + VALUES),
    Job("shell setAcl -R /data world:anyone:cdrwa,ip:10.0.0.1:r", TREES),
    Job("shell deleteall /data", TREES),
    Job("shell get /data", VALUES),
    Job("shell set /data -file other", VALUES),
    Job("shell create /new.json -file value", [LINE]),
    Job("shell < script", [SCRIPT]),
    Job("inspect log data", [HISTORY]),
    Job("inspect get data /data", [HISTORY]),
    Job("inspect ls -R data /data", [HISTORY, QUEUE, CHAIN]),
    Job("inspect history data /data/app0/service0", [HISTORY]),
    Job("inspect deleted --limit 1000000 data service", [HISTORY]),
    Job("inspect export data /data", [HISTORY, QUEUE, CHAIN]),
    Job("inspect check data", [HISTORY]),
    Job("inspect diff --at 0x5 data", [HISTORY]),
    Job("explain server.log", [LOG], status=4),
    *(Job(f"lesson grade --csv {source.name} attempts/*.json", [source]) for source in ATTEMPTS),

    window("expand", [QUEUE, CHAIN], OPEN, "run tree.expand; press End; run window.refresh; run tree.collapseAll"),
    window("sort", [QUEUE], f"{OPEN}; press Right",
           "run tree.sort.descending; run tree.sort.sequence; run tree.sort.modified; run tree.sort.size; run tree.sort.children; "
           "run tree.sort.name"),
    window("filter", [QUEUE], f"{OPEN}; press Right", "run tree.filter; type 12"),
    window("address bar", [TREE], "", "run tree.path; type service12"),
    window("search", [TREE, QUEUE], OPEN, "run znode.searchSubtree; type 1; press Return; expect searched"),
    window("Children tab", [QUEUE], EDIT, "run znode.tab.ChildrenPage"),
    window("Summary tab", [QUEUE], EDIT, "run znode.tab.SummaryTab"),
    window("mark and cut", [QUEUE], f"{OPEN}; press Right", "run marks.children; run znode.cut; run marks.clear"),
    window("copy", [TREE, CHAIN], OPEN, f"run znode.copy; {PASTE}; click Copy; go /target/data"),
    window("move marked", [QUEUE], f"{MARK}; run znode.cut", MOVE),
    window("undo moving marked", [QUEUE], f"{MARK}; run znode.cut; {MOVE}", UNDO),
    window("delete", [TREE, CHAIN], OPEN, DELETE),
    window("delete marked", [QUEUE], MARK, DELETE),
    window("undo deleting marked", [QUEUE], f"{MARK}; {DELETE}", UNDO),
    window("replace", [TREE, *VALUES], OPEN, "run znode.replace; type .ex; press Tab; type -; click Replace in; expect Undo"),
    window("export marked", [QUEUE], MARK, "run znode.export; type o.txt; press Return; expect xported"),
    window("import", [TREE], "shell deleteall /data; go /; run tree.focus",
           "run znode.import; type export.txt; press Return; click Import; expect Undo"),
    window("track", [TREE], OPEN, "run znode.track; click Track; expect Tracking /data ("),
    window("open a value", VALUES, "", "go /data"),
    window("edit and save", VALUES, f"{EDIT}; run window.find; press Escape; press Alt+0",
           "press Ctrl+End; press Space; run value.review; press Escape; run value.save; expect Version 1"),
    window("find in a value", VALUES, EDIT, "run window.find; type port; press Return"),
    window("show a change", VALUES, "go /data", "replay; expect Version 1"),
    window("History tab", [VERSIONS, *VALUES], f"{EDIT}; replay", "run znode.tab.LabHistoryTab; expect From version"),
    window("fold and reveal", VALUES, EDIT, "run value.foldAll; run value.secrets"),
    window("download", [TREE], OPEN, "run znode.download; type .; press Return; click Download"),
    window("Space", [TREE, QUEUE], "run workspace.operate", "run operate.space; click Scan"),
    window("open tabs", [TABS], "", "replay; run connection.next; run connection.close"),
    window("theme and zoom", [TABS], "replay", "run theme.dark; run window.zoomIn"),
]

# These steps create the pages that register their commands on first use.
TOUR = (f"connect; {EDIT}; run znode.searchSubtree; run panel.changes; run panel.shell; "
        "run workspace.classroom; run workspace.operate")


def names(prefix: str, words: str) -> set[str]:
    return {prefix + word for word in words.split()}


# The work of these commands does not depend on the size of any input.
CONSTANT = {
    *names("", "completion simulate acl.presets shell.focus lesson.continue lesson.countHands lesson.first marks.toggle"),
    *names("bench ", "ceiling outage"),
    *names("ensemble ", "advance clear-faults client-settings cut delay delay-link disconnect faults heal init kill lose-reply pause "
                        "resume slow-disk split stall status"),
    *names("lesson ", "list watch"),
    *names("server ", "check install list status uninstall"),
    *names("shell ", "addWatch addauth close config connect delete delquota getAcl help history listquota printwatches quit reconfig "
                     "redo removewatches stat sync version whoami"),
    *names("chart.", "commits lag last300Seconds last60Seconds last900Seconds pause present progress zoomIn zoomOut"),
    *names("classroom.", "addNote advance chart crash crashLeader create heal isolate lessons live load partition pause present start "
                         "startAll stop stopAll wipe write"),
    *names("connection.", "certificate diagnose edit lock open unlock15 unlock5 unlock60"),
    *names("help.", "about manual search shortcuts"),
    *names("lab.", "all.kill all.pause all.resume browse clientSettings copyConnectString crashLeader directory generateLoad new "
                   "samples start"),
    *names("operate.", "addMember changeRole removeMember settings"),
    *names("panel.", "shell zxids"),
    *names("panels.", "reset toggle"),
    *names("tree.", "back column1 column2 column3 column4 column5 column6 decodeNames focus forward live.off live.pinned live.visible"),
    *names("valueTab.", "close keep"),
    *names("window.", "menu settings"),
    *names("workspace.", "browse operate"),
    *names("znode.", "authenticate bookmark copyPath create pin tab.AclPage tab.QuotaPage tab.StatPage tab.next tab.previous"),
}

# The work of these commands depends on a size, but they have no job. Other programs in README.md measure some of them.
UNMEASURED = {
    *names("", "health log.find logs.explain marks.delete requests.find workspace.classroom"),
    *names("bench ", "nodes"),
    *names("ensemble ", "add-server clone down expire list logs move-ports record remove-server reset restart rm run sessions settings "
                        "start stop trace up wipe"),
    *names("lesson ", "check run"),
    *names("lesson.", "open"),
    *names("server ", "restart run start stop"),
    *names("shell ", "4lw admin getEphemerals setquota"),
    *names("changes.", "commit discard"),
    *names("children.", "copy delete filter"),
    *names("classroom.", "fork next nextNote play previous previousNote"),
    *names("connection.", "previous remove"),
    *names("connections.", "export import"),
    *names("directory.", "download open"),
    *names("exercise.", "hint save undo wait"),
    *names("lab.", "addObserver addServer all.restart all.start all.stop close history replayElection saved settings takeBack wipe"),
    *names("operate.", "activity commands compare exportCharts exportHistory health report sessions"),
    *names("panel.", "changes log requests search tracked"),
    *names("recording.", "compare export exportAll open save"),
    *names("saved.", "diagnose duplicate edit export markProduction moveDown moveToGroup moveUp newTab open renameGroup"),
    *names("search.", "copy delete export"),
    *names("theme.", "contrast light next"),
    *names("tree.", "bookmarks selectAll"),
    *names("value.", "asStored check codecRule collect collectDeletion compact discard fold format fromFile indent nextMatch "
                     "previousMatch readAs recreate replace saveAll toFile view1 view2 view3 view4"),
    *names("valueTab.", "beside next previous"),
    *names("window.", "quit reopenTabs zoomOut zoomReset"),
    *names("znode.", "compare duplicate editChild rename search tab.ValueEditor upload uploadAgain"),
}

KNOWN = CONSTANT | UNMEASURED | {command for job in JOBS for command in job.commands()}
