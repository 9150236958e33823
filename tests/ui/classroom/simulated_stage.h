// A Stage for tests that opens simulations and has no labs unless `labs` is set.
#pragma once

#include "sim/sim_ensemble.h"

namespace viv::test {

class SimulatedStage : public zk::ensemble::Stage {
  public:
    std::unique_ptr<zk::ensemble::Stage> labs;

    void openLab(zk::ensemble::LabOptions options, std::function<void(zk::Result<Opened>)> done) override {
        if (labs) labs->openLab(std::move(options), std::move(done));
    }
    void openSimulation(zk::ensemble::SimulationOptions options,
                        std::function<void(zk::Result<Opened>)> done) override {
        done(zk::sim::openSimulation(options));
    }
    void keepLabsIn(std::string) override {}
    void listLabs(std::function<void(zk::Result<std::vector<zk::ensemble::SavedLab>>)>) override {}
    void findClientPorts(std::uint16_t, int, std::function<void(std::uint16_t)>) override {}
    void readLab(std::string, std::function<void(zk::Result<zk::ensemble::LabContents>)>) override {}
    void createLab(zk::ensemble::LabOptions, Done) override {}
    void renameLab(std::string, std::string, Done) override {}
    void cloneLab(std::string, zk::ensemble::LabOptions, Done) override {}
    void wipeLab(std::string, Done) override {}
    void deleteLab(std::string, Done) override {}
};

} // namespace viv::test
