package program;

import library.Loans;

@io.doudou.service.Service public interface Readers extends Loans.Reports { // ! library.Loans.Reports.getReport: Doudou does not apply @PreAuthorize
    Loans.Reader getReader(); // ! library.Loans.Reader.hash: Doudou does not apply @JsonIgnore
}
