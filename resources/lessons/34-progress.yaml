# yaml-language-server: $schema=lesson.schema.json
# Source: Programmer's Guide, "Ephemeral Nodes" and "Semantics of Watches".
title: {en: Progress reports, zh: 进度报告}
group: {en: Reference, zh: 参考}
about:
  en: A manager follows the progress of a worker through a single znode.
  zh: 管理进程通过一个节点跟踪工作进程的进度。
servers: 3
steps:
  - title: {en: A worker reports its progress, zh: 工作进程报告进度}
    text:
      en: >-
        Client W is a worker that makes a backup. It stores its progress in the ephemeral znode /jobs/backup.
        The manager, client M, reads that znode and watches it.
      zh: 客户端 W 是负责备份的工作进程，它把进度保存在临时节点 /jobs/backup 中。管理进程（客户端 M）读取并监听这个节点。
    show: clients
    do: [start all, "W@2: create /jobs", "W: create -e /jobs/backup 10%", "M@3: get -w /jobs/backup"]
    until: M receives 10%
    labels:
      M: {en: sees 10%, zh: 看到 10%}
      W: {en: worker, zh: 工作进程}
  - title: {en: The worker makes progress, zh: 进度更新}
    text:
      en: >-
        Client W writes a new value. Client M receives NodeDataChanged, reads the current value and sets a new
        watch.
      zh: 客户端 W 写入新的值。客户端 M 收到 NodeDataChanged，读取当前的值，并重新设置监听。
    show: clients
    do: ["W: set /jobs/backup 60%", "M: get -w /jobs/backup"]
    until: [M receives NodeDataChanged, M receives 60%]
    labels:
      M: {en: sees 60%, zh: 看到 60%}
    question:
      ask:
        en: The worker exits before it has finished. What does the manager receive?
        zh: 工作进程还没完成就退出了，管理进程会收到什么？
      answers: [NodeDeleted, NodeDataChanged, {en: Nothing, zh: 什么也收不到}]
      right: 1
      why:
        en: >-
          The ephemeral znode is deleted with the session, and a watch on the value also fires when the znode
          is deleted.
        zh: 临时节点随会话一起删除，而对值的监听在节点被删除时同样会触发。
  - title: {en: The worker exits, zh: 工作进程退出}
    text:
      en: >-
        The session of client W ends, and client M receives NodeDeleted. It can now give the job to another
        worker. One znode shows both how far a worker has got and whether its session is alive.
      zh: 客户端 W 的会话结束，客户端 M 收到 NodeDeleted，于是可以把任务交给别的工作进程。一个节点既能反映进度，又能反映工作进程的会话是否存活。
    show: clients
    do: "W: quit"
    until: M receives NodeDeleted /jobs/backup
    labels:
      M: {en: reassigns the job, zh: 重新分配任务}
      W: {en: has left, zh: 已退出}
end: all serve
