# yaml-language-server: $schema=lesson.schema.json
title: {en: The older election, zh: 旧的选举算法}
about:
  en: How servers elected before the fast election, as textbooks still tell it.
  zh: 教材里仍在讲的旧算法：在快速选举之前，服务器如何选举。
servers: 3
election: older
steps:
  - title: {en: Each server asks the others, zh: 每台服务器逐一询问}
    text:
      en: >-
        Nobody sends votes around. Each server begins with a vote for itself. Then it asks the others one after another whom they
        vote for, and waits up to 200 ms for each answer. A question is an envelope with “?”.
      zh: 没有谁主动发送选票。每台服务器先投自己，然后逐一询问其他服务器投给谁，每个回答最多等 200 ms。带“?”的信封就是询问。
    do: [start 3, start 2, start 1] # two that find the third not there yet would elect without it
    until: 10 ms have passed
    slower: 500
    question:
      ask: {en: "Who will lead?", zh: 谁会成为 Leader？}
      answers: ["1", "2", "3"]
      right: 3
      why:
        en: The largest zxid wins, then the largest id, as in the fast election. All logs are empty, so the id decides.
        zh: 和快速选举一样，先比 zxid，再比 id，大者胜出。日志都是空的，所以由 id 决定。
  - title: {en: Each server counts, zh: 各自统计}
    text:
      en: >-
        A server that more than half of all name is the leader. Where there is none, the best of those named gets the next vote.
        Nobody is told of that: the server sleeps for a second, and asks all of them again.
      zh: 如果过半的服务器都投给同一台，它就是 Leader。否则，下一次就改投其中最好的一台，但不通知任何服务器：先休眠一秒，再重新询问所有服务器。
    until: [3 is LEADING, 1 and 2 are FOLLOWING]
    slower: 20
  - title: {en: The rest is the same, zh: 之后完全相同}
    text:
      en: Only the election differs. A new epoch, the same log everywhere, then clients are served.
      zh: 不同的只有选举。接下来同样是新纪元、同步日志，然后服务客户端。
    until: all serve
    question:
      ask: {en: "What does the older election not compare?", zh: 旧算法不比较哪一项？}
      answers:
        - {en: The zxid, zh: zxid}
        - {en: The epoch, zh: 纪元}
        - {en: The id, zh: 服务器的 id}
      right: 2
      why:
        en: It has neither an epoch in its votes nor a logical clock. The fast election added both.
        zh: 它的选票里既没有纪元，也没有逻辑时钟。这两项都是快速选举增加的。
  - title: {en: The leader is killed, zh: Leader 崩溃}
    text:
      en: >-
        1 and 2 ask again. Votes for 3 do not count, since 3 does not answer. Compare the time with the lesson “The leader is
        killed”: the fast election needs about a fifth of a second, this one often more than a second.
      zh: 1 和 2 重新询问。3 没有回答，所以投给 3 的票不算。可以和“Leader 崩溃”一课比一比用时：快速选举约需五分之一秒，这里常常超过一秒。
    do: crash 3
    until: [2 is LEADING, 1 is FOLLOWING, 1 and 2 serve]
    slower: 20
end: [2 is LEADING, 1 is FOLLOWING, 1 and 2 serve]
