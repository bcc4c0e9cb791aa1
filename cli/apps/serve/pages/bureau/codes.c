/* Says what the codes of a Metro 2 record mean.  The meanings are those that the Consumer Financial
 * Protection Bureau publishes (cfpb/Metro2, public domain), in our own words. */
#include "private.h"

#define LATENESS                                                                                   \
    "|1=30 to 59 days late|2=60 to 89 days late|3=90 to 119 days late|4=120 to 149 days late"      \
    "|5=150 to 179 days late|6=180 or more days late|G=In collection|L=Charged off"

/* Each list has "|CODE=words" for each code. */
static const char *const lists[][2] = {
    {"AccountStatus",
     "|05=Transferred|11=Current|13=Paid or closed|61=Paid after a voluntary surrender"
     "|62=Paid collection|63=Paid after a repossession|64=Paid charge-off"
     "|65=Paid after a foreclosure began|71=30 to 59 days late|78=60 to 89 days late"
     "|80=90 to 119 days late|82=120 to 149 days late|83=150 to 179 days late"
     "|84=180 or more days late|88=Claim filed with the government"
     "|89=Deed given instead of foreclosure|93=In collection|94=Foreclosed"
     "|95=Voluntarily surrendered|96=Repossessed|97=Charged off|DA=Deleted|DF=Deleted as fraud"},
    {"PaymentRating", "|0=Current" LATENESS},
    {"PaymentHistoryProfile",
     "|0=Current" LATENESS "|B=No history yet|D=Not reported|E=Current, nothing owed"
     "|H=Foreclosed|J=Voluntarily surrendered|K=Repossessed"},
    {"PortfolioType", "|C=Line of credit|I=Installment|M=Mortgage|O=Open account|R=Revolving"},
    {"AccountType",
     "|00=Car loan|01=Unsecured loan|02=Secured loan|03=Partly secured loan|04=Home improvement"
     "|05=FHA home improvement|06=Installment sale|07=Charge account|08=Real estate"
     "|10=Business loan|11=Recreational goods|12=Education|13=Lease|15=Line of credit"
     "|17=Manufactured home|18=Credit card|19=FHA mortgage|20=Note loan|25=VA mortgage"
     "|26=Conventional mortgage|29=Rental agreement|37=Combined credit plan|43=Debit card"
     "|47=Secured line of credit|48=Collection agency or attorney|50=Family support"
     "|65=Unsecured loan, guaranteed by the government"
     "|66=Secured loan, guaranteed by the government|67=Unsecured government loan"
     "|68=Secured government loan|69=Government grant|70=Government overpayment"
     "|71=Government fine|72=Government fee|73=Advance to a government employee"
     "|74=Other debt to the government|75=Government benefit|77=Returned check"
     "|89=Home equity line of credit|90=Medical debt|91=Debt consolidation|92=Utility"
     "|93=Child support|95=Attorney fees|0A=Time share loan|2A=Secured credit card|3A=Car lease"
     "|5A=Junior lien on real estate|6A=Commercial installment loan"
     "|7A=Commercial line of credit|8A=Business credit card|9A=Secured home improvement"
     "|5B=Second mortgage|6B=Commercial mortgage|7B=Farm loan|8B=Overdraft"
     "|9B=Business line with a personal guarantee|0C=Debt buyer|2C=USDA mortgage"
     "|4D=Phone or internet|6D=Home equity loan|0F=Construction loan"
     "|0G=Flexible spending credit card"},
    {"TermsFrequency",
     "|D=Deferred|P=One payment|W=Weekly|B=Every two weeks|E=Twice a month|M=Monthly"
     "|L=Every two months|Q=Quarterly|T=Three times a year|S=Twice a year|Y=Yearly"},
    {"SpecialComment",
     "|B=A counseling program manages the payments|C=A cosigner or guarantor paid"
     "|H=Another party took over the loan|I=Election of remedy|M=The creditor closed it"
     "|O=Moved to another company|S=Ask the creditor for details|V=An adjustment is pending"
     "|AB=Insurance is paying|AC=Under a partial payment agreement|AH=Sold to another company"
     "|AI=Called to active military duty|AL=Student loan assigned to the government"
     "|AM=Paid by wage garnishment|AN=Taken over by the FDIC or NCUA"
     "|AO=Surrendered, then redeemed|AP=The credit line is suspended|AS=Closed by refinancing"
     "|AT=Closed by a transfer|AU=Settled for less than the full balance"
     "|AV=The first payment never came|AW=Affected by a disaster|AX=Paid from collateral"
     "|AZ=Repossessed, then redeemed|BA=Moved to recovery|BB=Lease ended, status pending"
     "|BC=Lease ended and paid|BD=Lease ended with a balance|BE=Lease ended early, status pending"
     "|BF=Lease ended early and paid|BG=Lease ended early with a balance"
     "|BH=Lease ended early by an insured loss|BI=Repossessed|BJ=Repossessed and paid"
     "|BK=Repossessed with a balance|BL=The card was lost or stolen|BN=The seller paid"
     "|BO=Foreclosure has begun|BP=Insurance paid|BS=Prepaid lease|BT=Only interest is paid"
     "|CH=Guaranteed or insured|CI=Closed as unused|CJ=The credit line is being repaid"
     "|CK=Line reduced, as the collateral lost value|CL=Line suspended, as the collateral lost "
     "value"
     "|CM=Collateral released with a balance|CN=Modified under a federal plan|CO=Modified"
     "|CP=In forbearance|CS=Child support|DE=Extinguished under state law"},
    {"ComplianceConditionCode",
     "|XA=The consumer closed it|XB=Disputed, and being investigated"
     "|XC=Investigated, and the consumer disagrees|XD=The consumer closed it, and disputes it"
     "|XE=The consumer closed it, and disagrees with the investigation"
     "|XF=A billing dispute is being investigated"
     "|XG=A billing dispute was investigated, and the consumer disagrees"
     "|XH=An earlier dispute was investigated|XJ=The consumer closed it, and disputes a bill"
     "|XR=The last flag is removed"},
    {"InterestTypeIndicator", "|F=Fixed|V=Variable"},
    {"ECOACode", "|1=Owes it alone|2=Owes it jointly|3=Authorized user|5=Cosigner or guarantor"
                 "|7=Owes it, with a cosigner|T=No longer on the account|X=Has died|W=A business"
                 "|Z=Remove this consumer"},
    {"ConsumerInformationIndicator",
     "|A=Filed under Chapter 7|B=Filed under Chapter 11|C=Filed under Chapter 12"
     "|D=Filed under Chapter 13|E=Discharged under Chapter 7|F=Discharged under Chapter 11"
     "|G=Discharged under Chapter 12|H=Discharged under Chapter 13"
     "|Q=The bankruptcy no longer applies|R=Reaffirmed the debt"
     "|S=The reaffirmation no longer applies|T=Cannot be found|U=Was found again"
     "|V=Took the reaffirmation back|1A=In personal receivership|2A=Assumed the lease"},
    {"GenerationCode", "|J=Junior|S=Senior|2=II|3=III|4=IV|5=V|6=VI|7=VII|8=VIII|9=IX"},
    {"AddressIndicator",
     "|C=Confirmed|Y=The consumer’s known address|N=Not confirmed|M=Military|S=Second address"
     "|B=Business|U=Mail is returned|D=The furnisher’s default|P=A bill payer’s"},
    {"ResidenceCode", "|O=Owns|R=Rents"},
    {"CreditorClassification",
     "|01=Retail|02=Medical|03=Oil company|04=Government|05=Personal services|06=Insurance"
     "|07=Education|08=Banking|09=Rental or leasing|10=Utility|11=Cable or phone|12=Financial"
     "|13=Credit union|14=Automotive|15=Check guarantee"},
    {"PurchasedIndicator", "|1=Bought from|2=Sold to|9=The sale no longer applies"},
    {"SpecializedPaymentIndicator", "|01=Balloon payment|02=Deferred payment"},
    {"ChangeIndicator", "|1=The account number|2=The furnisher’s number|3=Both numbers"}};

struct tl_json *tl_credit_code_words(const char *field, const char *code)
{
    TL_TEXT(key, "|%s=", code);

    for (size_t i = 0; i < TL_COUNT(lists); i++) {
        const char *at = strcmp(lists[i][0], field) == 0 ? strstr(lists[i][1], key) : NULL;

        if (at != NULL && strchr(code, '|') == NULL)
            return tl_say("%.*s", (int)strcspn(at + strlen(key), "|"), at + strlen(key));
    }
    return NULL;
}
