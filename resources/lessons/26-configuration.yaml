# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Out of the Box Applications"; Programmer's Guide, "Time in ZooKeeper".
title: {en: Shared configuration, zh: 共享配置}
group: {en: "Naming, configuration and membership", zh: 命名、配置与成员管理}
about:
  en: One write updates every program, and version numbers protect against conflicting changes.
  zh: 写入一次即可更新所有程序，版本号则能防止修改互相冲突。
servers: 3
steps:
  - title: {en: Two programs read the configuration, zh: 两个程序读取配置}
    text:
      en: >-
        An operator, client C, stores the configuration in /config. Clients A and B are programs that read it
        when they start, and watch it.
      zh: 运维人员（客户端 C）把配置保存在 /config 中。客户端 A 和客户端 B 是两个程序，它们在启动时读取配置，并设置监听。
    show: clients
    do: [start all, "C@3: create /config pool=10", "A@1: get -w /config", "B@2: get -w /config"]
    until: [A receives pool=10, B receives pool=10]
    labels:
      A: {en: uses pool=10, zh: 使用 pool=10}
      B: {en: uses pool=10, zh: 使用 pool=10}
      C: {en: operator, zh: 运维人员}
  - title: {en: The version of a znode, zh: 节点的版本号}
    text:
      en: >-
        A second operator, client D, reads /config in order to edit it. Every znode has a version number,
        dataVersion, which starts at 0 and increases with each change of its value. Client D has read version
        0.
      zh: 另一位运维人员（客户端 D）读取 /config，准备修改。每个节点都有版本号 (dataVersion)，从 0 开始，值每修改一次就加 1。客户端 D 读到的是版本 0。
    show: clients
    draw: [versions]
    do: "D@1: get -s /config"
    until: D receives dataVersion = 0
    labels:
      D: {en: has read version 0, zh: 读到版本 0}
  - title: {en: The configuration changes, zh: 配置被修改}
    text:
      en: >-
        Client C changes the value first. One write is enough: both programs receive NodeDataChanged,
        whichever server they are connected to.
      zh: 客户端 C 先修改了配置。只需写入一次，两个程序无论连接哪台服务器，都会收到 NodeDataChanged。
    show: clients
    do: "C: set -v 0 /config pool=20"
    until: [A receives NodeDataChanged /config, B receives NodeDataChanged /config]
    labels:
      A: {en: notified, zh: 收到通知}
      B: {en: notified, zh: 收到通知}
  - title: {en: The programs read it again, zh: 程序重新读取配置}
    text:
      en: >-
        Clients A and B read the new value, and set new watches for the next change. Neither program has to
        restart.
      zh: 客户端 A 和客户端 B 读取新的值，并重新设置监听，等待下一次修改。两个程序都不需要重启。
    show: clients
    do: ["A: get -w /config", "B: get -w /config"]
    until: [A receives pool=20, B receives pool=20]
    slower: 300
    labels:
      A: {en: uses pool=20, zh: 使用 pool=20}
      B: {en: uses pool=20, zh: 使用 pool=20}
    question:
      ask:
        en: Client D now saves its edit, and passes version 0 with the write. What happens?
        zh: 客户端 D 现在保存修改，并在写入时指定版本 0，会怎样？
      answers:
        - {en: It overwrites the value, zh: 覆盖现有的值}
        - {en: The write fails, zh: 写入失败}
        - {en: The changes are merged, zh: 两次修改被合并}
      right: 2
      why:
        en: >-
          A write that specifies a version succeeds only if the znode still has that version. The znode is now
          at version 1.
        zh: 指定了版本号的写入，只有在节点仍是这个版本时才会成功。而节点现在已经是版本 1。
  - title: {en: A conflicting write fails, zh: 冲突的写入失败}
    text:
      en: >-
        The write fails, so client D does not overwrite a change that it has never seen. It must read the
        current value, apply its edit again and retry with the new version.
      zh: 写入失败了，所以客户端 D 不会覆盖自己从未见过的修改。它必须读取当前的值，重新修改，再用新的版本号重试。
    show: clients
    do: "D: set -v 0 /config pool=15"
    until: D receives version No is not valid
    labels:
      D: {en: must read again, zh: 需要重新读取}
end: all serve
