"""The jobs of the window, for job_table.py."""
from job import Job
from job_inputs import (ADMIN_SERVER, CHAIN, CONNECTIONS, DUBBO, EDITS, EXERCISE, HISTORY, IMAGE, JAVA, KAFKA, LAB, LAB_UP,
                        LARGE_VALUE, LESSON, LINE, LINES, LOG, QUEUE, RECORDING, SERVER, SESSIONS, SHORT_RECORDING, SIMULATION, TABS,
                        TRACKABLE, TREE, VALUES, VERSIONS, Input)


def window(title: str, inputs: list[Input], setup: str, work: str) -> Job:
    return Job(work, inputs, setup, title=f"window: {title}")


def choose(command: str, file: str) -> str:
    """Returns the steps that run a command, and enter a file in its dialog."""
    return f"run {command}; paste {file}; press Return"


OPEN = "go /data; run tree.focus"
MARK = f"{OPEN}; press Right; run marks.children"
PASTE = "run marks.clear; go /target; run tree.focus; run znode.paste"
MOVE = f"{PASTE}; click Move; expect moved"
DELETE = "run znode.delete; click Delete; expect deleted"
UNDO = "run tree.focus; run changes.undo; expect You can undo; press Return; expect Undone"
EDIT = "go /data; press Alt+0"  # The first key also registers the commands of the znode's tabs.
TYPE = "focus Value as text; press Ctrl+End; press Space; expect 1 unsaved edit"
SHOW_ALL = f"{EDIT}; run window.find; press Escape; press Alt+0"  # A search shows the whole of a large value, which allows edits.
RESULTS = f"{OPEN}; run znode.searchSubtree; type 1; press Return; expect searched; focus Search results"
CHILDREN = f"{EDIT}; run znode.tab.ChildrenPage; focus Children:"
COMPARE = "focus Source path; paste /data; focus Destination path; paste /copy; press Return; expect Affected znodes: [1-9]"
FLOOD = "shell replace /data .example .test"
OPERATE = "run workspace.operate"
DIRECTORY = f"{choose('directory.open', 'data')}; expect TREE AT"
SAVED = f"{choose('connections.import', 'connections.json')}; click Import [0-9]; expect Imported"
SELECT_SAVED = f"{SAVED}; focus Saved connections; press Home; press Down"
OPEN_LAB = "run lab.start; expect 3 of 3; go /data"
RECORDED = f"{choose('recording.open', 'recording.jsonl')}; expect Replay: recording"
OPEN_LESSON = f"{choose('lesson.open', 'lesson.yaml')}; expect Step 1 of"

WINDOW_JOBS = [
    window("expand", [QUEUE, CHAIN], OPEN, "run tree.expand; press End; run window.refresh; run tree.collapseAll"),
    window("sort", [QUEUE], f"{OPEN}; press Right",
           "run tree.sort.descending; run tree.sort.sequence; run tree.sort.modified; run tree.sort.size; run tree.sort.children; "
           "run tree.sort.name"),
    window("filter", [QUEUE], f"{OPEN}; press Right", "run tree.filter; type 12"),
    window("address bar", [TREE, DUBBO], "", "run tree.path; type service12"),
    window("search", [TREE, QUEUE, KAFKA], OPEN, "run znode.searchSubtree; type 1; press Return; expect searched"),
    window("Children tab", [QUEUE], EDIT,
           "run znode.tab.ChildrenPage; expect Children: {size} rows; run children.filter; type 12; run znode.tab.ValueEditor"),
    window("Summary tab", [QUEUE, KAFKA, DUBBO], EDIT, "run znode.tab.SummaryTab"),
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
    window("track", [TRACKABLE], OPEN, "run znode.track; click Track; expect Tracking /data ."),
    window("open a value", VALUES, "", "go /data; expect Version 0"),
    window("edit and save", VALUES, SHOW_ALL,
           "press Ctrl+End; press Space; run value.review; press Escape; run value.save; expect Version 1"),
    window("find in a value", VALUES, EDIT,
           "run window.find; type port; press Return; run value.nextMatch; run value.previousMatch; expect 1 of|2 of"),
    window("show a change", VALUES, "go /data", "replay; expect Version 1"),
    window("History tab", [VERSIONS, *VALUES], f"{EDIT}; replay", "run znode.tab.LabHistoryTab; expect From version"),
    window("fold and reveal", [LINES, LINE], EDIT, "run value.fold; run value.foldAll; run value.secrets"),
    window("download", [TREE], OPEN, "run znode.download; type .; press Return; click Download"),
    window("Space", [TREE, QUEUE], "run workspace.operate", "run operate.space; click Scan"),
    window("open tabs", [TABS], "", "replay; run connection.next; run connection.previous; run connection.close"),
    window("theme and zoom", [TABS], "replay", "run theme.dark; run window.zoomIn"),

    window("rename", [TREE, QUEUE], OPEN,
           "run znode.rename; paste /renamed; press Return; click Move; expect Undo; go /renamed"),
    window("duplicate", [TREE, KAFKA], OPEN, "run znode.duplicate; paste /copy; press Return; click Copy [0-9]; expect Undo; go /copy"),
    window("upload", [TREE], "shell export -format folder /data folder; go /target; run tree.focus",
           f"{choose('znode.upload', 'folder')}; click Import; expect Undo; "
           "run tree.focus; run znode.uploadAgain; expect nothing to change"),
    window("select all and delete", [QUEUE], f"{OPEN}; press Right; press Down",
           "run tree.selectAll; run marks.delete; click Delete; expect deleted"),
    window("scroll, filter and select in a review", [TREE], f"{OPEN}; run znode.delete",
           "focus Affected znodes; press End; press PgUp; click Select or deselect; click Select or deselect; "
           "focus Filter by path; type e12; press Backspace; expect Affected znodes: [1-9]"),
    window("compare", [TREE, QUEUE], f"shell cp -r /data /copy; {FLOOD}; {OPEN}", f"run znode.compare; {COMPARE}"),
    window("compare in Operate", VALUES, f"shell cp /target /copy; {OPERATE}",
           f"run operate.compare; {COMPARE}; focus Affected znodes; press End"),
    window("copy and export search results", [TREE, QUEUE], RESULTS,
           f"press Ctrl+A; run search.copy; {choose('search.export', 'o.txt')}; expect xported"),
    window("delete search results", [TREE, QUEUE], f"{RESULTS}; press Ctrl+A", "run search.delete; click Delete; expect deleted"),
    window("search panel", [TREE], RESULTS, "run panel.search; run panel.search; run znode.search; expect searched"),
    window("edit a child", [QUEUE], CHILDREN, "press End; run znode.editChild; paste new; press Return; expect Undo|Saved"),
    window("copy and delete children", [QUEUE], CHILDREN,
           "press Ctrl+A; run children.copy; run children.delete; click Delete; expect deleted"),
    window("bookmarks", [EDITS], "replay", "run tree.bookmarks"),
    window("Changes panel", [TREE], f"{OPEN}; {DELETE}", "run panel.changes; expect Change history: 1"),
    window("Tracked panel", [TRACKABLE], f"{OPEN}; run znode.track; click Track; expect Tracking /data .",
           f"run panel.shell; run panel.tracked; {FLOOD}; expect Tracked changes: [1-9]"),

    window("reformat", [LINE], f"{SHOW_ALL}; run value.asStored",
           "run value.indent; run value.check; run value.compact; run value.indent; run value.discard"),
    window("read a value in other ways", [LINE], EDIT,
           "run value.asStored; run value.view2; run value.view1; run value.codecRule; expect Window: Codec"),
    window("view an image", [IMAGE], "", f"{EDIT}; run value.view2; run value.view3; expect 900"),
    window("view Java objects", [JAVA], "", f"{EDIT}; run value.view2; run value.view4; expect outline of Java"),
    window("replace in a value", VALUES, EDIT,
           "run value.replace; focus Find in this; paste example; focus Replace with; paste test; click Replace all; expect Replaced"),
    window("save and load a file", VALUES, EDIT,
           f"{choose('value.toFile', '~/saved')}; expect Saved; {choose('value.fromFile', '~/other')}; run value.save; expect Version 1"),
    window("recreate", VALUES, f"{SHOW_ALL}; {TYPE}; shell delete /data", "run value.recreate; shell ls /; prints data"),
    window("merge a conflict", VALUES, f"{SHOW_ALL}; {TYPE}; replay", "run value.save; expect Window: .*another client"),
    window("pending changes", [LINES], f"{SHOW_ALL}; {TYPE}",
           "run value.collect; go /target; run value.collectDeletion; run panel.changes; run changes.commit; "
           "click Change 1; gone changes are pending"),
    window("discard pending changes", [LINES], f"{SHOW_ALL}; {TYPE}; run value.collect; run panel.changes",
           "run changes.discard; click Discard changes; gone is pending"),
    window("open and search", [LARGE_VALUE], "", f"{EDIT}; run window.find; type port; expect 1 of"),
    window("edit, undo and show as stored", [LARGE_VALUE], SHOW_ALL, f"{TYPE}; press Ctrl+Z; run value.asStored; run value.asStored"),
    window("merge and save", [LARGE_VALUE],
           f"{SHOW_ALL}; focus Value as text; press Ctrl+Home; press Right; type 7,; expect 1 unsaved edit; replay",
           "run value.save; focus Resolution of conflict; press Down; click Merge and save; expect Version 2"),
    window("value tabs", [EDITS], "replay",
           "run valueTab.next; run valueTab.next; run valueTab.previous; run valueTab.beside; run value.saveAll; click Commit; "
           "expect Undo"),

    window("Health", [TREE, SESSIONS], "",
           f"{OPERATE}; run operate.health; expect Last checked; {choose('operate.report', 'o.html')}; expect Saved o|Saved /; "
           f"{choose('operate.exportCharts', 'o.png')}; {choose('operate.exportHistory', 'o.csv')}; expect Saved .*csv"),
    window("Sessions", [SESSIONS], OPERATE,
           "run operate.sessions; expect ^[1-9].* sessions$; click Load ephemerals; click Load watches; focus Sessions:; press End; "
           "click Copy; focus Filter the sessions; type 1a"),
    window("Activity", [TREE, QUEUE], OPERATE,
           "run operate.activity; focus Path to follow; paste /data; click Start$; expect Following; "
           f"{FLOOD}; expect Changes: [1-9]; focus Filter the changes; type 12"),
    window("Commands", [SESSIONS], OPERATE,
           "run operate.commands; focus Command:; paste cons; click Send; expect cons at; focus Filter the lines; type 1a"),
    window("server logs", [LOG], OPERATE, "run logs.explain; click Add logs; paste server.log; press Return; expect LEADERS"),

    window("open a data directory", [HISTORY, QUEUE], "", DIRECTORY),
    window("download a snapshot", [ADMIN_SERVER], "",
           "run directory.download; focus .*[pP]ort; paste {port+1}; focus adminUser; paste super; focus adminPassword; paste secret; "
           "click Download and open; expect TREE AT"),
    window("past states", [HISTORY], DIRECTORY,
           "focus Time or zxid; paste 0x5; press Return; expect TREE AT 0.5$; click Go to the latest|Latest; "
           "focus Filter for the transactions; paste op:delete; press Return; expect [0-9] of [0-9]"),
    window("find deleted znodes", [HISTORY], DIRECTORY,
           "click Find deleted; type service1; expect Deleted znodes: [1-9]; click Show tree before; expect marked"),
    window("check and Space of a data directory", [HISTORY], DIRECTORY,
           "run directory.page2; expect Snapshots: ; run directory.page3; click Scan; expect Znodes: "),

    window("import connections", [CONNECTIONS], "", SAVED),
    window("filter connections", [CONNECTIONS], SAVED, "focus Name or hosts; type service-1; press Escape"),
    window("arrange connections", [CONNECTIONS], SELECT_SAVED,
           "run saved.moveDown; run saved.moveUp; run saved.edit; press Escape; run saved.duplicate; press Escape; "
           "run saved.renameGroup; paste Renamed; press Return"),
    window("change all connections", [CONNECTIONS], f"{SELECT_SAVED}; press Ctrl+A",
           "run saved.markProduction; run saved.moveToGroup; paste All; press Return; press Ctrl+A; run connection.remove"),
    window("export connections", [CONNECTIONS], f"{SELECT_SAVED}; press Ctrl+A",
           "run saved.export; press Escape; run connections.export; click Export [0-9]; paste o.json; press Return; expect Exported"),
    window("open saved connections", [CONNECTIONS], f"{SERVER}; {SELECT_SAVED}",
           "run saved.open; expect ^connected to; run connection.close; run saved.newTab; expect ^connected to"),
    window("other themes and zooms", [TABS], "replay; run theme.dark",
           "run theme.light; run theme.contrast; run theme.next; run window.zoomOut; run window.zoomReset"),
    window("quit and reopen tabs", [CONNECTIONS], f"{SERVER}; {SELECT_SAVED}; run saved.open",
           "run window.quit; expect not connected; reopen; run window.reopenTabs; expect ^connected to"),

    window("start and close a lab", [LAB], "", f"run lab.saved; press Escape; {OPEN_LAB}; run lab.close; gone 3 of 3"),
    window("restart a lab", [LAB], OPEN_LAB,
           "run lab.all.stop; expect The lab is stopped; run lab.all.start; expect 3 of 3; run lab.all.restart; "
           "expect 3 of 3; run lab.replayElection"),
    window("add servers", [LAB], OPEN_LAB,
           "run lab.addServer; click Add server; expect 4 of 4; run lab.addObserver; click Add observer; expect 1 of 1 observer"),
    window("wipe a lab", [LAB], OPEN_LAB, "run lab.settings; press Escape; run lab.wipe; expect will be deleted; click Wipe data"),
    window("a lab's history", [LAB], OPEN_LAB, "run lab.history; expect TREE AT"),
    window("take a lab back", [LAB], f"{LAB_UP}; {OPEN_LAB}", "run lab.takeBack; gone another process; expect 3 of 3"),
    window("Requests and Log panels", [LAB], OPEN_LAB,
           f"run panel.requests; {FLOOD}; run requests.find; type 12; expect Requests: [1-9]; run panel.log; run log.find; type le"),

    window("replay a recording", [RECORDING], "",
           f"run workspace.classroom; {RECORDED}; run classroom.next; run classroom.next; run classroom.previous; "
           "run classroom.nextNote; run classroom.previousNote"),
    window("save and compare a recording", [RECORDING], RECORDED,
           f"{choose('recording.save', 'o.jsonl')}; {choose('recording.compare', 'o.jsonl')}"),
    window("export a recording", [SHORT_RECORDING], RECORDED, f"{choose('recording.export', 'o.html')}; expect o.html"),
    window("export all replays", [SHORT_RECORDING], RECORDED, f"{choose('recording.exportAll', 'o.html')}; expect o.html"),
    window("lesson", [LESSON], "", f"{OPEN_LESSON}; run classroom.next; run classroom.play; expect Step 2 of"),
    window("fork a simulation", [SIMULATION], "run workspace.classroom; wait {size}000",
           "run classroom.previous; run classroom.fork; expect Started ending 2"),
    window("exercise", [EXERCISE], f"{choose('lesson.open', 'lesson.yaml')}; replay",
           f"run exercise.wait; run exercise.hint; run exercise.undo; {choose('exercise.save', 'o.json')}; sh grep wait o.json"),
]

# These steps create the pages that register their commands on first use.
TOUR = Job(f"{EDIT}; run znode.searchSubtree; run panel.changes; run panel.shell; run workspace.classroom; {OPERATE}", [QUEUE])
