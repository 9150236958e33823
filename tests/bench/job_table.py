"""The jobs of tests/bench/jobs.py. Every command of viv, of its shell and of the window must appear in a job or in CONSTANT."""
import shlex

from job import Job
from job_inputs import (APPLICATIONS, ATTEMPTS, CHAIN, COUNT, DUBBO, HISTORY, JUNIT, KAFKA, LAB, LAB_UP, LESSON, LINE, LINES, LOG,
                        OVERSIZED, PROJECT, PYTEST, QUEUE, SCRIPT, SESSIONS, TREE, TREES, VALUES, Input)
from job_table_window import FLOOD, WINDOW_JOBS, choose


def peers(line: str, source: Input, result: str, kazoo: str, in_zkcli: bool = True) -> Job:
    """Compares a line of the shell with Python code that uses the client `zk`. Each program must print the pattern `result`."""
    program = f"from kazoo.client import KazooClient\nzk = KazooClient('{{server}}')\nzk.start()\n{kazoo}\nzk.stop()"
    others = (f"sh /usr/share/zookeeper/bin/zkCli.sh -server {{server}} {line}; prints {result}" if in_zkcli else "",
              f"sh /usr/bin/python3 -c {shlex.quote(program)}; prints {result}" if kazoo else "")
    return Job(f"shell {line}; prints {result}", [source], title=f"peers: `{line}`", peers=others)


def limit(title: str, work: str, status: int = 1, setup: str = "") -> Job:
    return Job(work, [OVERSIZED], setup, status, f"limit: {title}")


CREATED = "prints Created: [1-9]"
HAS_DATA = "shell ls /; prints data"

COMMAND_JOBS = [
    Job("shell ls -R /data; prints ^/data/", TREES + APPLICATIONS),
    Job(r"shell getAllChildrenNumber /data; prints ^[1-9]", [TREE]),
    Job("shell du /data; prints /data$", TREES + APPLICATIONS),
    Job("shell find /data -name '*e*' -mindepth 1; prints ^/data/", [TREE, CHAIN]),
    Job("shell find /data -name '*2*'; prints ^/data/", [QUEUE]),
    Job("shell find /data -grep [0-9]+.example; prints ^/data", TREES + VALUES),
    Job("shell find /data -grep [a-z]+[0-9]; prints ^/data", APPLICATIONS),
    Job("shell summary /data; prints level", [CHAIN]),
    Job("shell summary /data; prints (Entries|Total): {size}", [QUEUE], status=5),
    Job("shell summary /data; prints Kafka|Dubbo", [KAFKA, DUBBO], status=5),
    Job("shell export /data out.txt; sh tail -1 out.txt; prints end of export", TREES + VALUES + APPLICATIONS),
    Job("shell export /data out.json; sh grep -c example out.json", [TREE, LINE]),
    Job("shell export -format folder /data out; sh ls out; prints 0", [TREE, QUEUE]),
    Job(f"shell import --no-check --no-counters export.txt /copy; {CREATED}", TREES + APPLICATIONS),
    Job(f"shell import --no-counters out /copy; {CREATED}", [TREE, QUEUE], "shell export -format folder /data out"),
    Job(f"shell cp -r /data /copy; {CREATED}", TREES + VALUES + APPLICATIONS),
    Job("shell diff /data /copy", TREES + APPLICATIONS, "shell cp -r /data /copy"),
    Job("shell diff /data /target; prints Differences: 1", VALUES, status=1),
    Job("shell replace -n /data .example .test; prints test", TREES + VALUES),
    Job("shell replace /data .example .test; prints [1-9]", TREES + VALUES),
    Job("shell setAcl -R /data world:anyone:cdrwa,ip:10.0.0.1:r; shell getAcl /data; prints 10.0.0.1", TREES),
    Job("shell deleteall /data; shell ls /; prints ^.target", TREES),
    Job("shell setquota -n 1000000 /data; shell listquota /data; prints count=1000000", [TREE]),
    Job("shell get /data; prints example", VALUES),
    Job("shell set /data -file other -s; prints dataVersion = 1", VALUES),
    Job("shell create /new.json -file value; prints Created", [LINE]),
    Job("shell < script; prints Created /data/job2", [SCRIPT]),
    Job("shell < script; prints e-0+2]?$", [COUNT], "sh (seq {size} | sed 's|.*|create -es /e-|' && echo getEphemerals) >script",
        title="`viv shell getEphemerals`"),
    Job("shell 4lw cons; shell 4lw dump; prints worker-", [SESSIONS]),
    Job("shell admin -p {port+10} dump; prints worker-", [SESSIONS], title="`viv shell admin dump`"),
    Job("health; prints Writes per second", [TREE, QUEUE], status=4),
    Job("health; prints Writes per second", [SESSIONS], status=5),
    Job("bench nodes --count {size}00; prints {size}|,000", [COUNT]),
    Job("server restart zoo.cfg; shell ls /; prints data", [HISTORY]),
    Job("sh viv server run zoo.cfg & until viv shell --server {server} ls /\ndo sleep 0.01\ndone && kill $! && wait; prints data",
        [HISTORY], "server stop zoo.cfg", title="`viv server run`"),
    Job("server stop zoo.cfg; server start zoo.cfg; shell ls /; prints data", [HISTORY]),

    Job(f"ensemble up --detach; {HAS_DATA}", [LAB]),
    Job("ensemble down; ensemble list; prints ^lab +voting", [LAB], LAB_UP),
    Job(f"ensemble restart all --wait; {HAS_DATA}", [LAB], LAB_UP),
    Job(f"ensemble stop 1; ensemble wipe 1; ensemble start 1 --wait; {HAS_DATA}", [LAB], LAB_UP),
    Job("ensemble add-server; prints server 4; ensemble remove-server 4", [LAB], LAB_UP),
    Job("ensemble settings --set snapCount=5000; prints snapCount", [LAB], LAB_UP),
    Job("ensemble move-ports {port+5}; ensemble status; prints LEADING", [LAB], LAB_UP, title="`viv ensemble move-ports`"),
    Job("ensemble reset --yes; shell ls /; prints ^.zookeeper", [LAB], LAB_UP),
    Job("ensemble clone copy; ensemble rm --yes; ensemble list; prints copy", [LAB]),
    Job("ensemble logs; ensemble trace --last 10000; prints setData", [LAB], f"{LAB_UP}; {FLOOD}"),
    Job("sh viv shell --lab lab replace /data .example .test & viv ensemble record out.jsonl --seconds 2 && wait && grep -c End out.jsonl",
        [LAB], LAB_UP, title="`viv ensemble record`"),
    Job("ensemble sessions; prints 0x", [SESSIONS]),
    Job("ensemble expire all; shell ls /data; prints ^.app0.$", [SESSIONS]),
    Job("ensemble run -- viv shell ls /; prints data", [PROJECT]),

    Job("inspect log data; prints delete", [HISTORY]),
    Job("inspect get data /data/app0/service0; prints test", [HISTORY]),
    Job("inspect ls -R data /data; prints ^/data/", [HISTORY, QUEUE, CHAIN]),
    Job("inspect history data /data/app0/service0; prints test", [HISTORY]),
    Job("inspect deleted --limit 1000000 data service; prints /old", [HISTORY]),
    Job("inspect export data /data; prints end of export", [HISTORY, QUEUE, CHAIN]),
    Job("inspect check data; prints start", [HISTORY]),
    Job("inspect diff --at 0x5 data; prints /data", [HISTORY]),
    Job("explain server.log; prints Leaders:", [LOG], status=4),
    Job("lesson check lesson.yaml; lesson run lesson.yaml; prints Write 2", [LESSON]),
    *(Job(f"lesson grade --csv {source.name} attempts/*.json; prints 2.json", [source]) for source in ATTEMPTS),

    *(Job(f"sh library_bench {name} {{size}} {{server}}; prints done", [COUNT], title=f"library: {name}")
      for name in ("client", "queue", "group", "lock", "ensemble")),
    Job("sh /usr/bin/python3 -m pytest -p pytest_vivarium.plugin test_seed.py; prints 1 passed", [PYTEST], title="pytest: a failover"),
    Job("sh java @java-options Starts vivarium 1", [JUNIT], title="JUnit: a test"),
]

JOBS = COMMAND_JOBS + WINDOW_JOBS

# kazoo has no recursive read. This one sends the requests of a whole level at once, which is the fastest simple way.
WALK = """paths, level = [], ['/data']
while level:
    paths += level
    lists = [zk.get_children_async(path) for path in level]
    level = [f'{path}/{name}' for path, names in zip(level, lists) for name in names.get()]
"""
READ = f"{WALK}values = [result.get()[0] or b'' for result in [zk.get_async(path) for path in paths]]\n"

PEERS = [
    peers("ls /data", QUEUE, "qn-", "print(zk.get_children('/data'))"),
    peers("get /data", LINES, "example", "print(zk.get('/data')[0].decode())"),
    peers("stat /data", QUEUE, "numChildren", "print(zk.exists('/data'))"),
    peers("getAcl /data", QUEUE, "world", "print(zk.get_acls('/data'))"),
    peers("create /new value", QUEUE, "/new", "print(zk.create('/new', b'value'))"),
    peers("set -s /data value", QUEUE, "(?i)version", "print(zk.set('/data', b'value'))"),
    peers("delete /target", QUEUE, "", "zk.delete('/target')"),
    peers("setquota -n 1000000 /data", TREE, "", ""),
    peers("getAllChildrenNumber /data", TREE, "^[1-9]", f"{WALK}print(len(paths))"),
    peers("ls -R /data", TREE, "service2", f"{WALK}print(*paths, sep='\\n')"),
    peers("deleteall /data", TREE, "", f"{WALK}[result.get() for result in [zk.delete_async(path) for path in reversed(paths)]]"),
    peers("setAcl -R /data world:anyone:cdra", TREE, "",
          f"{WALK}from kazoo.security import make_acl\nacl = [make_acl('world', 'anyone', True, False, True, True, True)]\n"
          "[result.get() for result in [zk.set_acls_async(path, acl) for path in paths]]"),
    peers("du -s /data", TREE, "[1-9]", f"{READ}print(sum(map(len, values)))", in_zkcli=False),
    peers("find /data -value example", TREE, "service2", f"{READ}print([p for p, v in zip(paths, values) if b'example' in v])",
          in_zkcli=False),
    peers("export /data", TREE, "service2", f"{READ}print(*zip(paths, values), sep='\\n')", in_zkcli=False),
    peers("cp -r /data /copy", TREE, "",
          f"{READ}[result.get() for result in [zk.create_async('/copy' + p[5:], v) for p, v in zip(paths, values)]]", in_zkcli=False),
    peers("< script", SCRIPT, "job2", """for line in open('script'):
    verb, path, *value = line.split()
    print(getattr(zk, verb)(path, *map(str.encode, value)))"""),
]

LIMITS = [
    limit("an export file", "shell import huge; prints larger"),
    limit("a compressed export file", "shell import bomb.gz; prints larger"),
    limit("the levels of a folder", "shell import deep /deep; prints levels"),
    limit("a value from a file", "shell set /data -file huge; prints larger"),
    limit("a decompressed value", "shell get --decode /data; prints Cannot decode"),
    limit("a line of a script", "shell < line; prints longer|larger", 2, "sh gzip -d <bomb.gz >line"),
    limit("a file of credentials", "shell --auth-file huge ls /; prints larger", 2),
    limit("a JAAS file", "shell --jaas huge ls /; prints larger", 2),
    limit("a trust store", "shell --trust huge ls /; prints larger", 3),
    limit("a zoo.cfg", "server check huge; prints larger"),
    limit("a vivarium.yaml", "ensemble up; prints larger", setup="sh mv huge vivarium.yaml"),
    limit("a folder of logs", "explain logs; prints 10,?000"),
    limit("a lesson", "lesson check huge; prints larger"),
    limit("an attempt", "lesson grade partition huge; prints larger"),
    limit("a decompressed value in the window", "go /data; expect larger than the limit"),
    limit("a value from a file in the window", f"{choose('value.fromFile', 'huge')}; expect too large", setup="go /; press Alt+0"),
    limit("an export file in the window", f"{choose('znode.import', 'huge')}; expect larger", setup="go /; run tree.focus"),
    limit("a file of connections", f"{choose('connections.import', 'connections.json')}; expect 1,?000"),
    limit("the events of a recording", f"{choose('recording.open', 'recording.jsonl')}; expect 200,?000"),
    limit("a recording", f"{choose('recording.open', 'huge')}; expect larger"),
]


def names(prefix: str, words: str) -> set[str]:
    return {prefix + word for word in words.split()}


# The work of these commands does not depend on the size of any input.
CONSTANT = {
    *names("", "completion simulate acl.presets shell.focus lesson.continue lesson.countHands lesson.first marks.toggle saved.diagnose"),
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
    *names("value.", "format readAs"),
    *names("valueTab.", "close keep"),
    *names("window.", "menu settings"),
    *names("workspace.", "browse operate"),
    *names("znode.", "authenticate bookmark copyPath create pin tab.AclPage tab.QuotaPage tab.StatPage tab.next tab.previous"),
}

KNOWN = CONSTANT.union(*(job.commands() for job in JOBS))
