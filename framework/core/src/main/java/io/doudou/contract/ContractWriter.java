package io.doudou.contract;

import java.util.Map;
import java.util.TreeMap;

/** Writes a contract as text. Equal contracts have equal texts. */
final class ContractWriter {

    private static final String HEADER =
            """
            # What other programs and stored data depend on. The compiler refuses changes that break it.
            # Run 'doudou svc contract' before each release, and check this file in.
            """;

    private final StringBuilder text = new StringBuilder(HEADER);

    private ContractWriter() {}

    static String write(Contract contract) {
        var writer = new ContractWriter();
        boolean isWired = !contract.wiring().isEmpty();
        writer.text.append(
                "format " + (isWired ? Contract.WIRED_FORMAT : contract.format()) + "\n");
        writer.text.append(contract.isHttpOnly() ? "protocols http\n" : "");
        contract.accepted().forEach(each -> writer.line("accepted", each));
        contract.ordered().forEach(each -> writer.line("ordered", each));
        writer.text.append(contract.names().isEmpty() ? "" : "\n");
        contract.names().forEach(each -> writer.line(Words.of(each.kind()), each.name()));
        writer.text.append(isWired ? "\n" : "");
        contract.wiring().forEach(each -> writer.text.append(each.text()).append('\n'));
        contract.sections().forEach(writer::section);
        return writer.text.append("\nend\n").toString();
    }

    private void line(String keyword, String word) {
        text.append(keyword);
        word(word);
        text.append('\n');
    }

    private void section(Section section) {
        text.append('\n').append(Words.of(section.kind()));
        word(section.javaName());
        if (section.kind() != Section.Kind.TOPICS) {
            word(section.name());
        }
        text.append('\n');
        section.blocks().forEach(this::block);
    }

    private void block(Block block) {
        text.append("  ").append(Words.of(block.kind()));
        word(block.name());
        endLine(block.attributes());
        block.members().forEach(this::member);
    }

    private void member(Member member) {
        text.append("    ").append(Words.of(member.kind()));
        if (member.kind().hasName()) {
            word(member.name());
        }
        if (member.kind() != Member.Kind.CONSTANT) {
            word(member.type());
        }
        if (member.number() != Member.NO_NUMBER) {
            text.append(" #").append(member.number());
        }
        endLine(member.attributes());
    }

    private void word(String word) {
        text.append(' ').append(Words.of(word));
    }

    private void endLine(Map<Attribute, String> attributes) {
        new TreeMap<>(attributes)
                .forEach((attribute, value) -> {
                    text.append(' ').append(Words.of(attribute));
                    if (!value.isEmpty() || attribute == Attribute.DEFAULT) {
                        text.append('=').append(Words.of(value));
                    }
                });
        text.append('\n');
    }
}
