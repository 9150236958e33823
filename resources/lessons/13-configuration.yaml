# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Out of the Box Applications"; Programmer's Guide, "Time in ZooKeeper".
title: {en: Shared configuration, zh: 共享配置}
group: {en: Building applications, zh: 构建应用}
about:
  en: One write updates every program, and version numbers prevent conflicting changes.
  zh: 一次写入就能更新所有程序，版本号还能防止修改冲突。
servers: 3
steps:
  - title:
      en: An operator, client C, stores a setting in the znode /config.
      zh: 运维人员（客户端 C）把一项配置存进节点 /config。
    show: clients
    do: [start all, "C@3: create /config pool=10"]
    until: C receives Created
    labels:
      C: {en: operator, zh: 运维人员}
  - title:
      en: Two programs, clients A and B, read the setting and watch it.
      zh: 两个程序（客户端 A 和 B）读取这项配置，并设置监听。
    show: clients
    do: ["A@1: get -w /config", "B@2: get -w /config"]
    until: [A receives pool=10, B receives pool=10]
    labels:
      A: {en: uses pool=10, zh: 使用 pool=10}
      B: {en: uses pool=10, zh: 使用 pool=10}
  - title:
      en: Every znode has a version number, and another operator, client D, reads version 0.
      zh: 每个节点都有版本号。另一位运维人员（客户端 D）读到的是版本 0。
    show: clients
    draw: [versions]
    do: "D@1: get -s /config"
    until: D receives dataVersion = 0
    labels:
      D: {en: has read version 0, zh: 读到版本 0}
  - title:
      en: Client C changes the setting, which increases the version and notifies both programs.
      zh: 客户端 C 修改配置，版本号随之增加，两个程序都收到了通知。
    show: clients
    do: "C: set -v 0 /config pool=20"
    until: [A receives NodeDataChanged /config, B receives NodeDataChanged /config]
    labels:
      A: {en: notified, zh: 收到通知}
      B: {en: notified, zh: 收到通知}
  - title:
      en: Both programs read the new setting and watch it again, without a restart.
      zh: 两个程序读取新配置，并再次监听，都不用重启。
    show: clients
    do: ["A: get -w /config", "B: get -w /config"]
    until: [A receives pool=20, B receives pool=20]
    labels:
      A: {en: uses pool=20, zh: 使用 pool=20}
      B: {en: uses pool=20, zh: 使用 pool=20}
    question:
      ask:
        en: Client D saves its own edit, and passes version 0. What happens?
        zh: 客户端 D 带着版本 0 保存自己的修改，会怎样？
      answers:
        - {en: It overwrites the value, zh: 覆盖现有的值}
        - {en: The write fails, zh: 写入失败}
        - {en: The edits are merged, zh: 两次修改被合并}
      right: 2
      why:
        en: A write that names a version succeeds only if the znode still has that version.
        zh: 写入时如果指定了版本，只有节点仍是这个版本才会成功。
  - title:
      en: The write fails, so client D cannot overwrite a change that it missed.
      zh: 写入失败了，客户端 D 不会覆盖自己没见过的修改。
    show: clients
    do: "D: set -v 0 /config pool=15"
    until: D receives version No is not valid
    labels:
      D: {en: must read again, zh: 需要重新读取}
  - title:
      en: Client D reads the setting again, and now gets version 1.
      zh: 客户端 D 重新读取配置，这回读到的是版本 1。
    show: clients
    do: "D: get -s /config"
    until: D receives dataVersion = 1
    labels:
      D: {en: has read version 1, zh: 读到版本 1}
  - title:
      en: Its write with version 1 succeeds, and notifies both programs again.
      zh: 带着版本 1 的写入成功了，两个程序再次收到通知。
    show: clients
    do: "D: set -v 1 /config pool=25"
    until: [A receives NodeDataChanged /config, B receives NodeDataChanged /config]
    labels:
      A: {en: notified, zh: 收到通知}
      B: {en: notified, zh: 收到通知}
      D: {en: operator, zh: 运维人员}
end: all serve
