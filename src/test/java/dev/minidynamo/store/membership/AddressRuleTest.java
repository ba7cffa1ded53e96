package dev.minidynamo.store.membership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressRuleTest {

    @ParameterizedTest
    @CsvSource(
            useHeadersInDisplayName = true,
            delimiter = '|',
            textBlock =
                    """
                    listed | senior uses | has left | chosen
                    true   |             | false    | inUse
                    true   |             | true     | inUse
                    true   | inUse       | false    | inUse
                    true   | inUse       | true     | inUse
                    true   | claimed     | false    | inUse
                    true   | claimed     | true     | inUse
                    true   | third       | false    | inUse
                    true   | third       | true     | inUse
                    false  | claimed     | false    | claimed
                    false  | claimed     | true     | claimed
                    false  | inUse       | false    | inUse
                    false  | inUse       | true     | inUse
                    false  | third       | false    | inUse
                    false  | third       | true     | inUse
                    false  |             | false    | inUse
                    false  |             | true     | claimed
                    """)
    void theFileDecidesThenTheSeniorThenTheMember(
            boolean listed, String ofSenior, boolean hasLeft, String chosen) {
        AddressRule.Facts facts =
                new AddressRule.Facts("inUse", listed, "claimed", ofSenior, hasLeft);

        assertThat(AddressRule.choose(facts)).isEqualTo(chosen);
    }
}
