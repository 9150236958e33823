// What ssh prints, and what is said of it.
#include "launch/ssh_words.h"

#include <gtest/gtest.h>

namespace zk::launch {
namespace {

using Kind = Ending::Kind;

TunnelOptions options() {
    TunnelOptions made;
    made.host = "jump.example";
    made.user = "jo";
    made.keyFile = "/home/jo/.ssh/id";
    return made;
}

TEST(SshWords, TheQuestionOfAnUnknownKeyHasItsFingerprint) {
    const auto question = questionOf(
        "The authenticity of host '[10.0.0.1]:2222 ([10.0.0.1]:2222)' can't be established.\n"
        "ED25519 key fingerprint is SHA256:abc/DEF+123.\nThis key is not known by any other names.\n"
        "Are you sure you want to continue connecting (yes/no/[fingerprint])? ",
        "jo@jump.example", 902);
    EXPECT_EQ(question.kind, TunnelQuestion::Kind::UnknownHost);
    EXPECT_EQ(question.algorithm, "ED25519");
    EXPECT_EQ(question.fingerprint, "SHA256:abc/DEF+123");
    EXPECT_EQ(questionOf("jo@jump.example's password: ", "jo@jump.example", 902).kind,
              TunnelQuestion::Kind::Secret);
}

TEST(SshWords, AYesOrNoQuestionOfSshIsAConfirmation) {
    const std::string prompt =
        "Warning: the ED25519 host key for 'jump' differs from the key for the IP address "
        "'10.0.0.1'\nAre you sure you want to continue connecting (yes/no)? ";
    EXPECT_EQ(questionOf(prompt, "jump", 902).kind, TunnelQuestion::Kind::Confirmation);
    EXPECT_EQ(questionOf("(jo@jump) " + prompt, "jump", 902).kind, TunnelQuestion::Kind::Secret);
}

TEST(SshWords, OnlySshItselfCanSayWhoseSecretIsAskedFor) {
    const struct {
        const char *prompt, *account, *keyFile, *host;
    } cases[] = {
        {"jo@target's password: ", "jo@target", "", "jo@target"},
        {"ann@jump's password: ", "ann@jump", "", "ann@jump"},
        {"(ann@jump) Password: ", "ann@jump", "", "ann@jump"},
        {"Enter passphrase for key '/home/jo/my key': ", "", "/home/jo/my key", "target"},
        {"(ann@jump) Token passphrase: ", "", "", "ann@jump"},
        {"(ann@jump) One-time password: ", "", "", "ann@jump"},
        {"(ann@jump) jo@target's password: ", "", "", "ann@jump"},
        {"(ann@jump) \nEnter passphrase for key '/id': ", "", "", "ann@jump"},
        {"(ann@jump) \njo@target's password: ", "", "", "ann@jump"},
        {"Enter jo@target's new password: ", "", "", "target"},
    };
    for (const auto& [prompt, account, keyFile, host] : cases) {
        const TunnelQuestion question = questionOf(prompt, "target", 902);
        EXPECT_EQ(question.account, account) << prompt;
        EXPECT_EQ(question.keyFile, keyFile) << prompt;
        EXPECT_EQ(question.host, host) << prompt;
        const TunnelQuestion old = questionOf(prompt, "target", 804);
        EXPECT_EQ(old.account + old.keyFile, "") << "before 8.5, a server can write the whole prompt";
    }
}

TEST(SshWords, TheVersionIsRead) {
    EXPECT_EQ(sshVersionOf("OpenSSH_9.2p1 Debian-2+deb12u10, OpenSSL 3.0.19"), 902);
    EXPECT_EQ(sshVersionOf("OpenSSH_for_Windows_8.1p1, LibreSSL 3.0.2"), 801);
    EXPECT_EQ(sshVersionOf("OpenSSH_10.0p2"), 1000);
    EXPECT_EQ(sshVersionOf("Dropbear v2022.83"), 0);
}

TEST(SshWords, EachEndingIsASentenceOfItsKind) {
    const std::pair<const char*, Kind> endings[] = {
        {"ssh: Could not resolve hostname jump.example: Name or service not known\r\n", Kind::Name},
        {"ssh: connect to host jump.example port 22: Connection refused\r\n", Kind::Refused},
        {"ssh: connect to host jump.example port 22: Connection timed out\r\n", Kind::Unreachable},
        {"ssh: connect to host jump.example port 22: No route to host\r\n", Kind::Unreachable},
        {"No ED25519 host key is known for jump.example and you have requested strict checking.\r\nHost key "
         "verification failed.\r\n",
         Kind::UnknownKey},
        {"jo@jump.example: Permission denied (publickey,password).\r\n", Kind::Authentication},
        {"bind [127.0.0.1]:4000: Address already in use\r\nCould not request local forwarding.\r\n",
         Kind::Port},
        {"kex_exchange_identification: Connection closed by remote host\r\n", Kind::Other},
        {"", Kind::Other},
    };
    for (const auto& [printed, kind] : endings) {
        const Ending ending = endingOf(printed, options());
        EXPECT_EQ(int(ending.kind), int(kind)) << printed;
        EXPECT_NE(ending.sentence.english().find(kind == Kind::Port ? "port" : "jo@jump.example"),
                  std::string::npos)
            << ending.sentence;
    }
}

TEST(SshWords, AForwardOfTheUsersOwnIsNamedWhereSshEndsForIt) {
    const std::string taken = "bind [127.0.0.1]:5432: Address already in use\r\n"
                              "channel_setup_fwd_listener_tcpip: cannot listen to port: 5432\r\n";
    const std::string said =
        endingOf(taken + "Could not request local forwarding.\r\n", options()).sentence.english();
    EXPECT_NE(said.find("port 5432. If your SSH configuration for jo@jump.example has a LocalForward "
                        "line with this port"),
              std::string::npos)
        << said;
    EXPECT_NE(int(endingOf(taken + "Connection to jump.example closed by remote host.\r\n", options()).kind),
              int(Ending::Kind::Port));
}

TEST(SshWords, AChangedKeyIsSaidLoudly) {
    const Ending ending = endingOf(
        "@@@@@@@@@@@\n@    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @\n@@@@@@@@@@@\n"
        "The fingerprint for the ED25519 key sent by the remote host is\nSHA256:newkey.\n"
        "Add correct host key in /k to get rid of this message.\nOffending ED25519 key in /k/known_hosts:3\n"
        "Host key for jump.example has changed and you have requested strict checking.\nHost key "
        "verification failed.\n",
        options());
    EXPECT_EQ(int(ending.kind), int(Kind::ChangedKey));
    EXPECT_TRUE(ending.isFinal());
    EXPECT_NE(ending.sentence.english().find("HAS CHANGED"), std::string::npos);
    EXPECT_NE(ending.sentence.english().find("SHA256:newkey"), std::string::npos);
    EXPECT_NE(ending.sentence.english().find("/k/known_hosts:3"), std::string::npos);
}

TEST(SshWords, AnUnreadableKeyFileIsNamed) {
    const Ending ending =
        endingOf("Warning: Identity file /home/jo/.ssh/id not accessible: No such file or directory.\n"
                 "jo@jump.example: Permission denied (publickey).\n",
                 options());
    EXPECT_NE(ending.sentence.english().find("/home/jo/.ssh/id"), std::string::npos) << ending.sentence;
    EXPECT_NE(
        endingOf("@ WARNING: UNPROTECTED PRIVATE KEY FILE! @\nPermission denied (publickey).\n", options())
            .sentence.english()
            .find("chmod"),
        std::string::npos);
}

TEST(SshWords, ARefusedForwardIsSaidOnce) {
    EXPECT_NE(refusedForward("channel 2: open failed: connect failed: Connection refused\r", options())
                  .english()
                  .find("to the ZooKeeper server was refused"),
              std::string::npos);
    EXPECT_NE(refusedForward("channel 2: open failed: administratively prohibited: open failed", options())
                  .english()
                  .find("AllowTcpForwarding"),
              std::string::npos);
    EXPECT_NE(refusedForward("channel 2: open failed: connect failed: Name or service not known", options())
                  .english()
                  .find("name"),
              std::string::npos);
    EXPECT_EQ(refusedForward("debug1: channel 2: new", options()), "");
}

} // namespace
} // namespace zk::launch
