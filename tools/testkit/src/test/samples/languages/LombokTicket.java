package samples;

import java.util.List;
import lombok.Builder;
import lombok.Value;

@Value
@Builder
public class LombokTicket {
    String title;
    List<String> tags;

    @Builder.Default
    int tries = 3;
}
