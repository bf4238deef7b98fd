package org.nonos.mesh.apps.releases.service.web.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.follow.NewFollowJson;
import org.nonos.mesh.apps.releases.follow.FollowSyntax;
import org.nonos.mesh.rollout.writer.FollowSpec;
import tools.jackson.databind.json.JsonMapper;

class FollowMapperTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "start a.b",
                "seed a.b report",
                "seed a.b allow=outside-links delay=1500ms direct live",
                "start a.b listed delay=0s..90m",
                "start a.b public allow=clock,random probe=/up?a=b listen=[::]:8080 delay=2d report report-as=web-1 replica"
            })
    void theOptionsOfAFollowRepeatIt(String entry) {
        FollowSpec spec = FollowSyntax.entry(List.of(entry.split(" ")));
        assertThat(FollowMapper.spec("a.b", spec.options(), Optional.empty())).isEqualTo(spec);
        if (entry.contains("delay=")) {
            assertThat(entry.split(" ")).contains("delay=" + spec.options().delay());
        }
    }

    @Test
    void aRequestThatOmitsTheSafeguardsKeepsThem() {
        FollowSpec earlier =
                FollowSyntax.entry(List.of("start a.b listed delay=1h probe=/up report report-as=web-1".split(" ")));
        NewFollowJson bare =
                JsonMapper.shared().readValue("{\"action\": \"start\", \"listed\": true}", NewFollowJson.class);
        NewFollowJson ending = JsonMapper.shared()
                .readValue(
                        "{\"action\": \"start\", \"delay\": \"0s\", \"probe\": \"/\", \"report\": false}",
                        NewFollowJson.class);

        assertThat(FollowMapper.spec("a.b", bare, Optional.of(earlier))).isEqualTo(earlier);
        assertThat(FollowMapper.spec("a.b", ending, Optional.of(earlier)))
                .isEqualTo(FollowSyntax.entry(List.of("start", "a.b")));
    }
}
