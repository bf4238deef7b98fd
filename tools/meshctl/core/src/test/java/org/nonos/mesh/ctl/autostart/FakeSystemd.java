package org.nonos.mesh.ctl.autostart;

import java.util.List;
import org.nonos.mesh.platform.process.Programs;

/** Answers systemctl and journalctl for one unit. tests/packages/user-service has the real ones. */
final class FakeSystemd implements Programs {
    boolean enabled;
    String state = "dead";
    String stateAfterStart = "running";
    String refusedVerb = "";
    Result journal = new Result(0, "port 8640 is in use");
    int starts;

    @Override
    public Result run(List<String> command) {
        if (command.getFirst().equals("journalctl")) {
            return journal;
        }
        String verb = command.get(2);
        if (verb.equals(refusedVerb)) {
            return new Result(1, "Access denied");
        }
        switch (verb) {
            case "enable" -> enabled = true;
            case "disable" -> enabled = false;
            case "stop" -> state = "dead";
            case "restart" -> {
                state = stateAfterStart;
                starts++;
            }
            default -> {}
        }
        return new Result(0, "SubState=" + state + "\nUnitFileState=" + (enabled ? "enabled" : "disabled"));
    }
}
