package dev.minidynamo.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class StartWarningTest {

    @Test
    void theStartWarnsOfATokenWithoutASecret(CapturedOutput log) {
        SpringApplication.run(NodeTestApplication.class, "--dynamo.api-token=t0ken").close();

        assertThat(log).contains("The API token is set, but no secret", "DYNAMO_SECRET");
    }
}
