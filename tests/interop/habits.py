"""The habits and mistakes of operators that operators_test.py applies. Each habit takes its Site and one of its machines."""
import os
import pathlib
import random
import re
import shutil
import time

import peers
from machines import KINDS, zxid_of

REMEDY_CHARACTERS = 3 * 100  # Three lines of a terminal, not counting paths.
ELECTION_SECONDS = 1.5  # The time that two members get to elect a leader wrongly. A slow machine can only hide that fault.


# Habits that are safe on a standalone server. Each one begins and ends with a running server.

def restore_a_backup_of_the_running_server(site, machine):
    backup, before = site.back_up_while_writing(machine)
    site.stop()
    machine.restore(backup, site.random)
    site.start()
    site.expect_at_least(before)


def restore_a_backup_of_hard_links(site, machine):
    backup, before = machine.back_up(random.Random(0), copy=os.link), set(site.acknowledged)
    site.restart()
    site.write()
    site.stop()
    machine.restore(backup, site.random)
    site.start()
    site.expect_at_least(before)


def restore_an_older_backup_of_the_stopped_server(site, machine):
    site.stop()
    backup, before = machine.back_up(random.Random(0)), set(site.acknowledged)
    site.start()
    site.write()
    site.stop()
    machine.restore(backup, site.random)
    site.acknowledged = before
    site.start()


def restore_only_older_snapshots(site, machine):
    backup = machine.back_up(random.Random(0))
    site.write(30)
    site.stop()
    machine.restore_files(backup, ["snapshot"])
    site.start()


def restart_and_restore_the_newest_snapshot(site, machine):
    zxid = site.last_zxid
    site.restart()
    peers.wait_for("a snapshot after the restart", lambda: zxid_of(machine.history("snapshot")[-1]) >= zxid, 60)

    site.stop()
    snapshot = machine.history("snapshot")[-1]
    copy = shutil.copy2(snapshot, machine.new_directory("backup"))
    for directory in machine.directories().values():
        shutil.rmtree(directory / "version-2")
    snapshot.parent.mkdir()
    shutil.copy(copy, snapshot)
    site.start()


def purge_by_count(site, machine):
    for _ in range(4):
        site.restart()
        site.write()
    machine.purge_by_count()
    site.restart()


def purge_by_age(site, machine):
    if site.random.random() < 0.5:
        site.restart()  # The next start then has no transactions to replay.
    site.stop()
    machine.let_ten_days_pass()
    site.start()
    site.write()
    peers.wait_for("a snapshot after the restart", lambda: machine.recent("snapshot"), 60)
    machine.purge_by_age()
    site.restart()


def move_the_directories(site, machine):
    site.stop(machine)
    move = site.random.choice((os.rename, shutil.copytree))  # Between two volumes, mv copies the files.
    moved = {name: machine.new_directory(name) / "moved" for name in machine.directories()}
    for name, directory in machine.directories().items():
        move(directory, moved[name])
        shutil.rmtree(directory, ignore_errors=True)
    machine.set_directories(moved["data"], moved.get("logs", moved["data"]))
    site.start()


def move_the_logs_to_a_new_directory(site, machine):
    site.stop(machine)
    machine.move_logs()
    site.start()


def move_the_logs_back_to_the_snapshots(site, machine):
    site.stop(machine)
    for log in machine.history("log"):
        machine.move(log, machine.data / "version-2" / log.name)
    machine.set_directories(machine.data, machine.data)
    site.start()


SAFE_ON_ONE_SERVER = (restore_a_backup_of_the_running_server, restore_a_backup_of_hard_links, restore_only_older_snapshots,
                      restore_an_older_backup_of_the_stopped_server, restart_and_restore_the_newest_snapshot, purge_by_count,
                      purge_by_age, move_the_directories, move_the_logs_to_a_new_directory, move_the_logs_back_to_the_snapshots)


# Mistakes that remove a stopped server's latest writes, in a way that it can prove. `backup` is from before its last start.

def restore_only_older_logs_and_snapshots(machine, backup):
    machine.restore_files(backup, KINDS)


def delete_all_logs_and_snapshots(machine, _):
    machine.put_aside(machine.history("log") + machine.history("snapshot"))


def delete_the_newest_log(machine, _):
    machine.put_aside(machine.history("log")[-1:])


def move_the_logs_without_their_subdirectory(machine, _):
    machine.move_logs(subdirectory=".")


def set_an_empty_log_directory(machine, _):
    machine.move_logs(subdirectory=None)


def lose_the_log_volume(machine, _):
    machine.put_aside([machine.logs / "version-2"])


def remove_the_log_directory_from_the_configuration(machine, _):
    machine.set_directories(machine.data, machine.data)


def reveal_an_outdated_log_directory(machine, backup):
    machine.put_aside([machine.logs / "version-2"])
    outdated = shutil.copytree(backup / "logs/version-2", machine.new_directory("copy") / "version-2")
    machine.move(outdated, machine.logs / "version-2")


NEED_SEPARATE_LOGS = (lose_the_log_volume, remove_the_log_directory_from_the_configuration, reveal_an_outdated_log_directory)
MISTAKES = (restore_only_older_logs_and_snapshots, delete_all_logs_and_snapshots, delete_the_newest_log,
            move_the_logs_without_their_subdirectory, set_an_empty_log_directory, *NEED_SEPARATE_LOGS)


def prepare_mistake(site, machine):
    """Takes the backup that a mistake needs, and then restarts the server and writes. Returns the backup."""
    site.stop(machine)
    backup = machine.back_up(random.Random(0))
    site.start()
    site.write()
    return backup


def stop_and_damage(site, machine, mistake, backup):
    if mistake is reveal_an_outdated_log_directory:
        machine.server.stop()  # After a kill, dataDir may not record the last moment's writes, so nothing would prove their loss.
    site.stop(machine)
    mistake(machine, backup)


def possible_mistakes(machine):
    """Returns the mistakes after which a member starts. No server starts if it has a dataLogDir, but finds logs in dataDir."""
    impossible = (*NEED_SEPARATE_LOGS, set_an_empty_log_directory) if machine.logs == machine.data else ()
    return [mistake for mistake in MISTAKES if mistake not in impossible]


def follow_remedy(site, machine, backup):
    """Does one of the things that the refusal of a standalone server advises."""
    refusal = machine.output().strip().splitlines()[-1]
    remedy = refusal[refusal.index(". ") + 2:] if ". " in refusal else refusal
    site.test.assertLessEqual(len(re.sub(r"/\S+", "", remedy)), REMEDY_CHARACTERS, refusal)

    if "move the file there" in remedy:
        for log in (machine.data / "version-2").glob("log.*"):
            machine.move(log, machine.logs / "version-2" / log.name)
        site.start()
        return

    paths = re.findall(r"/[^\s,;]*[^\s,;.]", "".join(re.findall(r"\bdelete (/.*)", remedy)))
    site.test.assertTrue(paths, f"The refusal does not explain how to accept the loss: {refusal}")

    choice = site.random.choice(("correct the mistake", "restore the backup", "accept the loss", "accept the loss"))
    if choice == "correct the mistake":
        machine.undo()
        site.start()
        return

    if choice == "restore the backup":
        machine.restore(backup, site.random)
    else:
        for path in paths:
            pathlib.Path(path).unlink()
    site.start()
    site.expect_at_least(set())


def make_mistake(site, machine, mistake):
    """Makes a mistake on a standalone server."""
    backup = prepare_mistake(site, machine)
    stop_and_damage(site, machine, mistake, backup)
    runs = site.launch(machine)

    if machine.server.kind == "vivarium":
        if not runs:
            follow_remedy(site, machine, backup)
    elif runs:
        before = site.acknowledged
        site.expect_at_least(set())
        site.test.assertNotEqual(site.acknowledged, before, "Apache ZooKeeper has every write, so this habit is not a mistake.")
    else:
        machine.undo()
        site.start()


# Habits that are safe in an ensemble, in which the two other members have every write.

def seed_a_member_from_a_running_one(site, machine):
    source = site.random.choice([other for other in site.machines if other is not machine])
    backup, _ = site.back_up_while_writing(source)
    site.stop(machine)
    machine.restore(backup, site.random)
    site.start()


def restore_a_member_from_its_backup(site, machine):
    backup, _ = site.back_up_while_writing(machine)
    site.stop(machine)
    machine.restore(backup, site.random)
    site.start()


def restore_all_members_from_one_backup(site, machine):
    backup, before = site.back_up_while_writing(machine)
    site.stop()
    for each in site.machines:
        each.restore(backup, site.random)
    site.start()
    site.expect_at_least(before)


def empty_a_member(site, machine):
    site.stop(machine)
    for directory in machine.directories().values():
        shutil.rmtree(directory / "version-2")
    site.start()


def make_a_mistake_on_one_member(site, machine):
    mistake = site.random.choice(possible_mistakes(machine))
    print(" ", mistake.__name__)
    backup = prepare_mistake(site, machine)
    site.expect_all()
    stop_and_damage(site, machine, mistake, backup)
    site.start()


SAFE_IN_AN_ENSEMBLE = (seed_a_member_from_a_running_one, restore_a_member_from_its_backup, restore_all_members_from_one_backup,
                       empty_a_member, make_a_mistake_on_one_member, move_the_directories, move_the_logs_to_a_new_directory)


# Habits that can cost an Apache ensemble a member or its data, but not a Vivarium ensemble.

def purge_all_members_after_rolling_restarts(site, _):
    for _ in range(4):
        for machine in site.machines:
            site.restart(machine)
        site.write()
    for machine in site.machines:
        machine.purge_by_count()
    site.restart()


def wait_for_replacements(site, warning, count=1):
    """Waits until each running server has files to restart from, and has printed the warning `count` times since its start."""
    zxid = max(machine.zxid() for machine in site.machines)

    def can_restart(machine):
        snapshots = machine.history("snapshot")
        return snapshots and (machine.history("log") or zxid_of(snapshots[-1]) >= zxid)

    for machine in site.machines:
        peers.wait_for(f"a new snapshot on {machine}", lambda: can_restart(machine), 60)
        if "snapCount" not in site.extra:  # Otherwise a routine snapshot can replace the files before the server misses them.
            peers.wait_for(f"a warning from {machine}", lambda: machine.output().count(warning) >= count, 60)


def purge_only_the_logs_of_running_servers(site, _):
    """The snapshots remain, but the job deletes every log, including the one that the server has open."""
    site.write()
    site.expect_all()
    for machine in site.machines:
        marks = machine.files("lastSynced") if site.seed % 2 == 0 else []  # They look old, so a job may delete them too.
        for file in marks + machine.history("log"):
            file.unlink()

    wait_for_replacements(site, "no longer contains a transaction log")
    site.write()
    site.restart()


def purge_running_servers_by_age(site, _):
    """The servers have been idle for so long that the job deletes every snapshot and log. Standalone servers have this habit too."""
    for purges in 1, 2:
        site.expect_all()
        for machine in site.machines:
            machine.let_ten_days_pass()
            machine.purge_by_age()

        wait_for_replacements(site, "contains no snapshot", purges)
        if site.random.random() < 0.5:
            site.write()
    site.restart()


def damage_the_member_that_would_win_the_election(site, damaged):
    """Only the damaged member and an intact one have the latest writes, and the intact one starts last."""
    lagging, intact = site.random.sample([other for other in site.machines if other is not damaged], 2)
    mistake = site.random.choice(possible_mistakes(damaged))
    print(" ", mistake.__name__)
    site.stop()
    backup = damaged.back_up(random.Random(0))
    site.start(damaged, intact)
    site.write()
    site.expect_all()
    site.stop(intact)
    stop_and_damage(site, damaged, mistake, backup)

    for machine in lagging, damaged:
        site.test.assertTrue(site.launch(machine), f"{machine} does not start:\n{machine.output()}")
    deadline = time.monotonic() + ELECTION_SECONDS
    peers.wait_for("an election or the deadline", lambda: lagging.server.mode() or time.monotonic() > deadline)
    if lagging.server.mode():
        site.expect_all()  # The damaged member may have had a snapshot with every write.

    site.start()
    site.expect_all()
    site.stop(intact)  # The next write needs the vote of the member that has now synchronised.
    site.restart(lagging)
    site.write()
    site.start()


UNSAFE_IN_AN_APACHE_ENSEMBLE = (purge_all_members_after_rolling_restarts, damage_the_member_that_would_win_the_election)
